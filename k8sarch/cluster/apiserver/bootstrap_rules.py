"""The default roles and bindings, as tables. bootstrap_policy.py makes objects of them.

A line that is indented by six spaces continues the one before it.
Source: what kube-apiserver 1.34 stores at its first start
(`plugin/pkg/auth/authorizer/rbac/bootstrappolicy`), with the later rules for events.k8s.io
(kubernetes/kubernetes#133740), /flagz, /statusz, and the node controller's Leases.
"""

# The name of a ClusterRole, or NAMESPACE/NAME of a Role, and below it the rules:
#   VERBS | API GROUPS | RESOURCES [| NAMES],  or  VERBS | PATHS,  or "events" for the right to record events.
# "read" stands for get, list and watch; "write" for create, delete, deletecollection, patch and update.
ROLES = """\
cluster-admin
  * | * | *
  * | *
system:aggregate-to-admin
  create | authorization.k8s.io | localsubjectaccessreviews
  read write | rbac.authorization.k8s.io | rolebindings roles
system:aggregate-to-edit
  read | core | pods/attach pods/exec pods/portforward pods/proxy secrets services/proxy
  impersonate | core | serviceaccounts
  write | core | pods pods/attach pods/exec pods/portforward pods/proxy
  create | core | pods/eviction
  write | core | configmaps events persistentvolumeclaims replicationcontrollers replicationcontrollers/scale
      secrets serviceaccounts services services/proxy
  create | core | serviceaccounts/token
  write | apps | daemonsets deployments deployments/rollback deployments/scale replicasets replicasets/scale
      statefulsets statefulsets/scale
  write | autoscaling | horizontalpodautoscalers
  write | batch | cronjobs jobs
  write | extensions | daemonsets deployments deployments/rollback deployments/scale ingresses networkpolicies
      replicasets replicasets/scale replicationcontrollers/scale
  write | policy | poddisruptionbudgets
  write | networking.k8s.io | ingresses networkpolicies
  write | events.k8s.io | events
  read write | coordination.k8s.io | leases
  write | resource.k8s.io | resourceclaims resourceclaimtemplates
system:aggregate-to-view
  read | core | configmaps endpoints persistentvolumeclaims persistentvolumeclaims/status pods
      replicationcontrollers replicationcontrollers/scale serviceaccounts services services/status
  read | core | bindings events limitranges namespaces/status pods/log pods/status
      replicationcontrollers/status resourcequotas resourcequotas/status
  read | core | namespaces
  read | events.k8s.io | events
  read | discovery.k8s.io | endpointslices
  read | apps | controllerrevisions daemonsets daemonsets/status deployments deployments/scale
      deployments/status replicasets replicasets/scale replicasets/status statefulsets statefulsets/scale
      statefulsets/status
  read | autoscaling | horizontalpodautoscalers horizontalpodautoscalers/status
  read | batch | cronjobs cronjobs/status jobs jobs/status
  read | extensions | daemonsets daemonsets/status deployments deployments/scale deployments/status ingresses
      ingresses/status networkpolicies replicasets replicasets/scale replicasets/status
      replicationcontrollers/scale
  read | policy | poddisruptionbudgets poddisruptionbudgets/status
  read | networking.k8s.io | ingresses ingresses/status networkpolicies
  read | resource.k8s.io | resourceclaims resourceclaims/status resourceclaimtemplates
system:auth-delegator
  create | authentication.k8s.io | tokenreviews
  create | authorization.k8s.io | subjectaccessreviews
system:basic-user
  create | authorization.k8s.io | selfsubjectaccessreviews selfsubjectrulesreviews
  create | authentication.k8s.io | selfsubjectreviews
system:certificates.k8s.io:certificatesigningrequests:nodeclient
  create | certificates.k8s.io | certificatesigningrequests/nodeclient
system:certificates.k8s.io:certificatesigningrequests:selfnodeclient
  create | certificates.k8s.io | certificatesigningrequests/selfnodeclient
system:certificates.k8s.io:kube-apiserver-client-approver
  approve | certificates.k8s.io | signers | kubernetes.io/kube-apiserver-client
system:certificates.k8s.io:kube-apiserver-client-kubelet-approver
  approve | certificates.k8s.io | signers | kubernetes.io/kube-apiserver-client-kubelet
system:certificates.k8s.io:kubelet-serving-approver
  approve | certificates.k8s.io | signers | kubernetes.io/kubelet-serving
system:certificates.k8s.io:legacy-unknown-approver
  approve | certificates.k8s.io | signers | kubernetes.io/legacy-unknown
system:controller:attachdetach-controller
  list watch | core | persistentvolumeclaims persistentvolumes
  read | core | nodes
  patch update | core | nodes/status
  list watch | core | pods
  events
  read create delete | storage.k8s.io | volumeattachments
  read | storage.k8s.io | csidrivers
  read | storage.k8s.io | csinodes
system:controller:certificate-controller
  read delete | certificates.k8s.io | certificatesigningrequests
  update | certificates.k8s.io | certificatesigningrequests/approval certificatesigningrequests/status
  approve | certificates.k8s.io | signers | kubernetes.io/kube-apiserver-client-kubelet
  sign | certificates.k8s.io | signers | kubernetes.io/kube-apiserver-client
      kubernetes.io/kube-apiserver-client-kubelet kubernetes.io/kubelet-serving kubernetes.io/legacy-unknown
  create | authorization.k8s.io | subjectaccessreviews
  events
system:controller:clusterrole-aggregation-controller
  read escalate patch update | rbac.authorization.k8s.io | clusterroles
system:controller:cronjob-controller
  read update | batch | cronjobs
  read create delete patch update | batch | jobs
  update | batch | cronjobs/status
  update | batch | cronjobs/finalizers
  delete list watch | core | pods
  events
system:controller:daemon-set-controller
  read | apps extensions | daemonsets
  update | apps extensions | daemonsets/status
  update | apps extensions | daemonsets/finalizers
  list watch | core | nodes
  create delete list patch watch | core | pods
  create | core | pods/binding
  read create delete patch update | apps | controllerrevisions
  events
system:controller:deployment-controller
  read update | apps extensions | deployments
  update | apps extensions | deployments/status
  update | apps extensions | deployments/finalizers
  read create delete patch update | apps extensions | replicasets
  read update | core | pods
  events
system:controller:disruption-controller
  read | apps extensions | deployments
  read | apps extensions | replicasets
  read | core | replicationcontrollers
  read | policy | poddisruptionbudgets
  read | apps | statefulsets
  update | policy | poddisruptionbudgets/status
  patch update | core | pods/status
  get | * | */scale
  events
system:controller:endpoint-controller
  read | core | pods services
  read create delete update | core | endpoints
  create | core | endpoints/restricted
  events
system:controller:endpointslice-controller
  read | core | nodes pods services
  update | core | services/finalizers
  read create delete update | discovery.k8s.io | endpointslices
  events
system:controller:endpointslicemirroring-controller
  read | core | endpoints services
  update | core | services/finalizers
  update | core | endpoints/finalizers
  read create delete update | discovery.k8s.io | endpointslices
  events
system:controller:ephemeral-volume-controller
  read | core | pods
  update | core | pods/finalizers
  read create | core | persistentvolumeclaims
  events
system:controller:expand-controller
  read patch update | core | persistentvolumes
  patch update | core | persistentvolumeclaims/status
  read | core | persistentvolumeclaims
  events
  get | core | services
system:controller:generic-garbage-collector
  read delete patch update | * | *
  events
system:controller:horizontal-pod-autoscaler
  read | autoscaling | horizontalpodautoscalers
  update | autoscaling | horizontalpodautoscalers/status
  get update | * | */scale
  list watch | core | pods
  list watch | metrics.k8s.io | pods
  read | custom.metrics.k8s.io | *
  read | external.metrics.k8s.io | *
  events
system:controller:job-controller
  read patch update | batch | jobs
  update | batch | jobs/status
  update | batch | jobs/finalizers
  create delete list patch watch | core | pods
  events
system:controller:legacy-service-account-token-cleaner
  get | core | configmaps | kube-apiserver-legacy-service-account-token-tracking
  delete patch | core | secrets
system:controller:namespace-controller
  read delete | core | namespaces
  update | core | namespaces/finalize namespaces/status
  read delete deletecollection | * | *
system:controller:node-controller
  read delete patch update | core | nodes
  patch update | core | nodes/status
  patch update | core | pods/status
  read delete | core | pods
  read | coordination.k8s.io | leases
  events
system:controller:persistent-volume-binder
  read create delete update | core | persistentvolumes
  update | core | persistentvolumes/status
  read update | core | persistentvolumeclaims
  update | core | persistentvolumeclaims/status
  read create delete | core | pods
  read | storage.k8s.io | storageclasses
  list watch | core | nodes
  events
  watch | core | events
  get | core | services
system:controller:pod-garbage-collector
  delete list watch | core | pods
  read | core | nodes
  patch | core | pods/status
system:controller:pv-protection-controller
  read update | core | persistentvolumes
  events
system:controller:pvc-protection-controller
  read update | core | persistentvolumeclaims
  read | core | pods
  events
system:controller:replicaset-controller
  read update | apps extensions | replicasets
  update | apps extensions | replicasets/status
  update | apps extensions | replicasets/finalizers
  create delete list patch watch | core | pods
  events
system:controller:replication-controller
  read update | core | replicationcontrollers
  update | core | replicationcontrollers/status
  update | core | replicationcontrollers/finalizers
  create delete list patch watch | core | pods
  events
system:controller:resource-claim-controller
  read | core | pods
  update | core | pods/finalizers
  read create delete | resource.k8s.io | resourceclaims
  patch update | resource.k8s.io | resourceclaims resourceclaims/status
  patch update | core | pods/status
  events
system:controller:resourcequota-controller
  list watch | * | *
  update | core | resourcequotas/status
  events
system:controller:root-ca-cert-publisher
  create update | core | configmaps
  events
system:controller:route-controller
  list watch | core | nodes
  patch | core | nodes/status
  events
system:controller:selinux-warning-controller
  events
  read | core | persistentvolumes
  read | core | persistentvolumeclaims
  read | core | pods
  read | storage.k8s.io | csidrivers
system:controller:service-account-controller
  create | core | serviceaccounts
  events
system:controller:service-cidrs-controller
  read patch update | networking.k8s.io | servicecidrs
  patch update | networking.k8s.io | servicecidrs/finalizers
  patch update | networking.k8s.io | servicecidrs/status
  read | networking.k8s.io | ipaddresses
  events
system:controller:service-controller
  read | core | services
  patch update | core | services/status
  list watch | core | nodes
  events
system:controller:statefulset-controller
  list watch | core | pods
  read | apps | statefulsets
  update | apps | statefulsets/status
  update | apps | statefulsets/finalizers
  create delete get patch update | core | pods
  read create delete patch update | apps | controllerrevisions
  read create | core | persistentvolumeclaims
  events
  delete update | core | persistentvolumeclaims
  update | core | pods/finalizers
system:controller:ttl-after-finished-controller
  read delete | batch | jobs
  events
system:controller:ttl-controller
  list patch update watch | core | nodes
  events
system:controller:validatingadmissionpolicy-status-controller
  read | admissionregistration.k8s.io | validatingadmissionpolicies
  get patch update | admissionregistration.k8s.io | validatingadmissionpolicies/status
  events
system:controller:volumeattributesclass-protection-controller
  read | core | persistentvolumeclaims
  read | core | persistentvolumes
  read update | storage.k8s.io | volumeattributesclasses
  events
system:discovery
  get | /api /api/* /apis /apis/* /healthz /livez /openapi /openapi/* /readyz /version /version/
system:heapster
  read | core | events namespaces nodes pods
  read | extensions | deployments
system:kube-aggregator
  read | core | endpoints services
system:kube-controller-manager
  events
  create | coordination.k8s.io | leases
  get update | coordination.k8s.io | leases | kube-controller-manager
  create | core | secrets serviceaccounts
  delete | core | secrets
  get | core | configmaps namespaces secrets serviceaccounts
  update | core | secrets serviceaccounts
  create | authentication.k8s.io | tokenreviews
  create | authorization.k8s.io | subjectaccessreviews
  list watch | * | *
  create | core | serviceaccounts/token
system:kube-dns
  list watch | core | endpoints services
system:kube-scheduler
  events
  create | coordination.k8s.io | leases
  read update | coordination.k8s.io | leases | kube-scheduler
  read write | coordination.k8s.io | leasecandidates
  read | core | nodes
  read delete | core | pods
  create | core | bindings pods/binding
  patch update | core | pods/status
  read | core | replicationcontrollers services
  read | apps extensions | replicasets
  read | apps | statefulsets
  read | policy | poddisruptionbudgets
  read | core | persistentvolumeclaims persistentvolumes
  create | authentication.k8s.io | tokenreviews
  create | authorization.k8s.io | subjectaccessreviews
  read | storage.k8s.io | csinodes
  read | storage.k8s.io | volumeattachments
  read | core | namespaces
  read | storage.k8s.io | csidrivers
  read | storage.k8s.io | csistoragecapacities
  read | resource.k8s.io | deviceclasses
  read patch update | resource.k8s.io | resourceclaims
  read patch update | resource.k8s.io | resourceclaims/status
  update | core | pods/finalizers
  read | resource.k8s.io | resourceslices
system:kubelet-api-admin
  read | core | nodes
  proxy | core | nodes
  * | core | nodes/log nodes/metrics nodes/proxy nodes/stats
  * | core | nodes/configz nodes/healthz nodes/pods
system:monitoring
  get | /flagz /healthz /healthz/* /livez /livez/* /metrics /metrics/slis /readyz /readyz/* /statusz
  get | core | nodes/metrics
system:node
  create | authentication.k8s.io | tokenreviews
  create | authorization.k8s.io | localsubjectaccessreviews subjectaccessreviews
  read | core | services
  read create | core | nodes
  patch update | core | nodes/status
  patch update | core | nodes
  events
  read | core | pods
  create delete | core | pods
  patch update | core | pods/status
  create | core | pods/eviction
  read | core | configmaps secrets
  get | core | persistentvolumeclaims persistentvolumes
  get | core | endpoints
  read create | certificates.k8s.io | certificatesigningrequests
  create delete get patch update | coordination.k8s.io | leases
  get | storage.k8s.io | volumeattachments
  create | core | serviceaccounts/token
  get patch update | core | persistentvolumeclaims/status
  read | storage.k8s.io | csidrivers
  create delete get patch update | storage.k8s.io | csinodes
  read | node.k8s.io | runtimeclasses
  get | resource.k8s.io | resourceclaims
  deletecollection | resource.k8s.io | resourceslices
  get | core | serviceaccounts
system:node-bootstrapper
  read create | certificates.k8s.io | certificatesigningrequests
system:node-problem-detector
  get | core | nodes
  patch | core | nodes/status
  events
system:node-proxier
  list watch | core | endpoints services
  read | core | nodes
  events
  list watch | networking.k8s.io | servicecidrs
  list watch | discovery.k8s.io | endpointslices
system:persistent-volume-provisioner
  read create delete | core | persistentvolumes
  read update | core | persistentvolumeclaims
  read | storage.k8s.io | storageclasses
  watch | core | events
  events
system:public-info-viewer
  get | /healthz /livez /readyz /version /version/
system:service-account-issuer-discovery
  get | /.well-known/openid-configuration /.well-known/openid-configuration/ /openid/v1/jwks /openid/v1/jwks/
system:volume-scheduler
  read patch update | core | persistentvolumes
  read | storage.k8s.io | storageclasses
  read patch update | core | persistentvolumeclaims
kube-public/system:controller:bootstrap-signer
  read | core | configmaps
  update | core | configmaps | cluster-info
  events
kube-system/extension-apiserver-authentication-reader
  read | core | configmaps | extension-apiserver-authentication
kube-system/system::leader-locking-kube-controller-manager
  watch | core | configmaps
  get update | core | configmaps | kube-controller-manager
  read create update | coordination.k8s.io | leases
  read create update | coordination.k8s.io | leasecandidates
kube-system/system::leader-locking-kube-scheduler
  watch | core | configmaps
  get update | core | configmaps | kube-scheduler
  read create update | coordination.k8s.io | leases
  read create update | coordination.k8s.io | leasecandidates
kube-system/system:controller:bootstrap-signer
  read | core | secrets
kube-system/system:controller:cloud-provider
  read create | core | configmaps
kube-system/system:controller:token-cleaner
  read delete | core | secrets
  events
"""

# NAME or NAMESPACE/NAME | the role, or "=" if it has the same name | SUBJECTS
# Accounts are those in kube-system. Each ClusterRole system:controller:NAME is also bound to the account
# NAME.
BINDINGS = """\
cluster-admin | = | Group system:masters
system:basic-user | = | Group system:authenticated
system:discovery | = | Group system:authenticated
system:kube-controller-manager | = | User system:kube-controller-manager
system:kube-dns | = | ServiceAccount kube-dns
system:kube-scheduler | = | User system:kube-scheduler
system:monitoring | = | Group system:monitoring
system:node | = |
system:node-proxier | = | User system:kube-proxy
system:public-info-viewer | = | Group system:authenticated, Group system:unauthenticated
system:service-account-issuer-discovery | = | Group system:serviceaccounts
system:volume-scheduler | = | User system:kube-scheduler
kube-public/system:controller:bootstrap-signer | = | ServiceAccount bootstrap-signer
kube-system/system::extension-apiserver-authentication-reader | extension-apiserver-authentication-reader |
      User system:kube-controller-manager, User system:kube-scheduler
kube-system/system::leader-locking-kube-controller-manager | = | User system:kube-controller-manager,
      ServiceAccount kube-controller-manager, ServiceAccount leader-election-controller
kube-system/system::leader-locking-kube-scheduler | = | User system:kube-scheduler, ServiceAccount
      kube-scheduler
kube-system/system:controller:bootstrap-signer | = | ServiceAccount bootstrap-signer
kube-system/system:controller:cloud-provider | = | ServiceAccount cloud-provider
kube-system/system:controller:token-cleaner | = | ServiceAccount token-cleaner
"""
