"""The names and types of all flags of the components.

Source: `--help` of each program, v1.34.3.
"""

from ..apiserver.admission import PLUGINS, plugin_name
from .flags import flag_types

COMMON = flag_types(
    bool="help log-json-split-stream log-text-split-stream version",
    duration="log-flush-frequency",
    string="feature-gates log-json-info-buffer-size log-text-info-buffer-size logging-format vmodule",
    uint="v",
)
SERVING = COMMON | flag_types(
    bool="""contention-profiling disable-http2-serving permit-address-sharing permit-port-sharing
        profiling""",
    duration="""authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
        authorization-webhook-cache-unauthorized-ttl""",
    int="http2-max-streams-per-connection secure-port",
    ip="bind-address",
    string="""allow-metric-labels allow-metric-labels-manifest cert-dir client-ca-file
        requestheader-client-ca-file show-hidden-metrics-for-version tls-cert-file tls-min-version
        tls-private-key-file tls-sni-cert-key""",
    strings="""disabled-metrics emulated-version requestheader-allowed-names
        requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers
        requestheader-username-headers tls-cipher-suites""",
)
ELECTING = SERVING | flag_types(
    bool="authentication-skip-lookup authentication-tolerate-lookup-failure leader-elect",
    duration="leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period",
    float="kube-api-qps",
    int32="kube-api-burst",
    string="""authentication-kubeconfig authorization-kubeconfig kube-api-content-type kubeconfig
        leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace master""",
    strings="authorization-always-allow-paths",
)
API_SERVER = SERVING | flag_types(
    bool="""aggregator-reject-forwarding-redirect allow-privileged anonymous-auth
        audit-log-batch-throttle-enable audit-log-compress audit-log-truncate-enabled
        audit-webhook-batch-throttle-enable audit-webhook-truncate-enabled emulation-forward-compatible
        enable-aggregator-routing enable-bootstrap-token-auth enable-garbage-collector enable-logs-handler
        enable-priority-and-fairness encryption-provider-config-automatic-reload
        runtime-config-emulation-forward-compatible service-account-extend-token-expiration
        service-account-lookup shutdown-send-retry-after watch-cache""",
    duration="""audit-log-batch-max-wait audit-webhook-batch-max-wait audit-webhook-initial-backoff
        coordinated-leadership-lease-duration coordinated-leadership-renew-deadline
        coordinated-leadership-retry-period etcd-compaction-interval etcd-count-metric-poll-period
        etcd-db-metric-poll-interval etcd-healthcheck-timeout etcd-readycheck-timeout event-ttl
        kubelet-timeout livez-grace-period request-timeout service-account-max-token-expiration
        shutdown-delay-duration shutdown-watch-termination-grace-period storage-initialization-timeout""",
    float="audit-log-batch-throttle-qps audit-webhook-batch-throttle-qps goaway-chance",
    int="""audit-log-batch-buffer-size audit-log-batch-max-size audit-log-batch-throttle-burst
        audit-log-maxage audit-log-maxbackup audit-log-maxsize audit-log-truncate-max-batch-size
        audit-log-truncate-max-event-size audit-webhook-batch-buffer-size audit-webhook-batch-max-size
        audit-webhook-batch-throttle-burst audit-webhook-truncate-max-batch-size
        audit-webhook-truncate-max-event-size default-not-ready-toleration-seconds
        default-unreachable-toleration-seconds delete-collection-workers kubernetes-service-node-port
        lease-reuse-duration-seconds max-connection-bytes-per-sec max-mutating-requests-inflight
        max-requests-inflight min-request-timeout""",
    ip="advertise-address",
    string="""admission-control-config-file audit-log-format audit-log-mode audit-log-path audit-log-version
        audit-policy-file audit-webhook-config-file audit-webhook-mode audit-webhook-version
        authentication-config authentication-token-webhook-config-file authentication-token-webhook-version
        authorization-config authorization-policy-file authorization-webhook-config-file
        authorization-webhook-version debug-socket-path egress-selector-config-file encryption-provider-config
        endpoint-reconciler-type etcd-cafile etcd-certfile etcd-keyfile etcd-prefix external-hostname
        kubelet-certificate-authority kubelet-client-certificate kubelet-client-key oidc-ca-file
        oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url oidc-username-claim
        oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file proxy-client-cert-file
        proxy-client-key-file service-account-issuer service-account-jwks-uri service-account-key-file
        service-account-signing-endpoint service-account-signing-key-file service-cluster-ip-range
        service-node-port-range storage-backend storage-media-type token-auth-file tracing-config-file""",
    strings="""admission-control api-audiences authorization-mode cors-allowed-origins
        disable-admission-plugins enable-admission-plugins etcd-servers etcd-servers-overrides
        kubelet-preferred-address-types oidc-required-claim oidc-signing-algs runtime-config
        strict-transport-security-directives watch-cache-sizes""",
)
CONTROLLER_MANAGER = ELECTING | flag_types(
    bool="""allocate-node-cidrs configure-cloud-routes disable-attach-detach-reconcile-sync
        disable-force-detach-on-timeout enable-dynamic-provisioning enable-garbage-collector
        enable-hostpath-provisioner enable-leader-migration use-service-account-credentials""",
    duration="""attach-detach-reconcile-sync-period cluster-signing-duration controller-start-interval
        endpoint-updates-batch-period endpointslice-updates-batch-period
        horizontal-pod-autoscaler-cpu-initialization-period horizontal-pod-autoscaler-downscale-stabilization
        horizontal-pod-autoscaler-initial-readiness-delay horizontal-pod-autoscaler-sync-period
        legacy-service-account-token-clean-up-period min-resync-period
        mirroring-endpointslice-updates-batch-period namespace-sync-period node-monitor-grace-period
        node-monitor-period node-startup-grace-period pvclaimbinder-sync-period resource-quota-sync-period
        route-reconciliation-period""",
    float="""horizontal-pod-autoscaler-tolerance node-eviction-rate secondary-node-eviction-rate
        unhealthy-zone-threshold""",
    int32="""concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-deployment-syncs
        concurrent-endpoint-syncs concurrent-ephemeralvolume-syncs concurrent-gc-syncs
        concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-namespace-syncs
        concurrent-rc-syncs concurrent-replicaset-syncs concurrent-resource-quota-syncs
        concurrent-service-endpoint-syncs concurrent-service-syncs concurrent-serviceaccount-token-syncs
        concurrent-statefulset-syncs concurrent-ttl-after-finished-syncs
        concurrent-validating-admission-policy-status-syncs large-cluster-size-threshold
        max-endpoints-per-slice mirroring-concurrent-service-endpoint-syncs mirroring-max-endpoints-per-subset
        node-cidr-mask-size node-cidr-mask-size-ipv4 node-cidr-mask-size-ipv6
        pv-recycler-increment-timeout-nfs pv-recycler-minimum-timeout-hostpath pv-recycler-minimum-timeout-nfs
        pv-recycler-timeout-increment-hostpath terminated-pod-gc-threshold""",
    string="""cidr-allocator-type cloud-config cloud-provider cluster-cidr cluster-name
        cluster-signing-cert-file cluster-signing-key-file cluster-signing-kube-apiserver-client-cert-file
        cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file
        cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file
        cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
        cluster-signing-legacy-unknown-key-file external-cloud-volume-plugin flex-volume-plugin-dir
        leader-migration-config pv-recycler-pod-template-filepath-hostpath
        pv-recycler-pod-template-filepath-nfs root-ca-file service-account-private-key-file
        service-cluster-ip-range""",
    strings="controllers",
)
SCHEDULER = ELECTING | flag_types(
    duration="pod-max-in-unschedulable-pods-duration",
    string="config write-config-to",
)
KUBELET = COMMON | flag_types(
    bool="""anonymous-auth authentication-token-webhook cgroups-per-qos contention-profiling cpu-cfs-quota
        enable-controller-attach-detach enable-debugging-handlers enable-load-reader enable-server
        exit-on-lock-contention experimental-allocatable-ignore-eviction fail-cgroupv1 fail-swap-on
        kernel-memcg-notification local-storage-capacity-isolation log-cadvisor-usage
        make-iptables-util-chains protect-kernel-defaults register-node rotate-certificates
        rotate-server-certificates runonce seccomp-default serialize-image-pulls storage-driver-secure""",
    duration="""authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
        authorization-webhook-cache-unauthorized-ttl cpu-cfs-quota-period cpu-manager-reconcile-period
        eviction-pressure-transition-period file-check-frequency global-housekeeping-interval
        housekeeping-interval http-check-frequency minimum-container-ttl-duration minimum-image-ttl-duration
        node-status-update-frequency runtime-request-timeout storage-driver-buffer-duration
        streaming-connection-idle-timeout sync-frequency volume-stats-agg-period""",
    int="application-metrics-count-limit max-open-files pod-max-pids",
    int32="""container-log-max-files event-burst event-qps eviction-max-pod-grace-period healthz-port
        image-gc-high-threshold image-gc-low-threshold kube-api-burst kube-api-qps max-pods
        maximum-dead-containers maximum-dead-containers-per-container node-status-max-images oom-score-adj
        pods-per-core port read-only-port registry-burst registry-qps""",
    ip="address healthz-bind-address",
    string="""authorization-mode boot-id-file bootstrap-kubeconfig cert-dir cgroup-driver cgroup-root
        client-ca-file cloud-provider cluster-domain config config-dir container-hints container-log-max-size
        container-runtime-endpoint containerd containerd-namespace cpu-manager-policy event-storage-age-limit
        event-storage-event-limit experimental-mounter-path hairpin-mode hostname-override
        image-credential-provider-bin-dir image-credential-provider-config image-service-endpoint
        kube-api-content-type kube-reserved-cgroup kubeconfig kubelet-cgroups lock-file machine-id-file
        manifest-url manifest-url-header memory-manager-policy node-ip pod-cidr pod-infra-container-image
        pod-manifest-path provider-id reserved-cpus reserved-memory resolv-conf root-dir runtime-cgroups
        storage-driver-db storage-driver-host storage-driver-password storage-driver-table storage-driver-user
        system-cgroups system-reserved-cgroup tls-cert-file tls-min-version tls-private-key-file
        topology-manager-policy topology-manager-scope volume-plugin-dir""",
    strings="""allowed-unsafe-sysctls cluster-dns cpu-manager-policy-options enforce-node-allocatable
        eviction-hard eviction-minimum-reclaim eviction-soft eviction-soft-grace-period kube-reserved
        node-labels qos-reserved register-with-taints system-reserved tls-cipher-suites
        topology-manager-policy-options""",
)
KUBE_PROXY = COMMON | flag_types(
    bool="""bind-address-hard-fail cleanup conntrack-tcp-be-liberal init-only iptables-localhost-nodeports
        ipvs-strict-arp masquerade-all profiling""",
    duration="""config-sync-period conntrack-tcp-timeout-close-wait conntrack-tcp-timeout-established
        conntrack-udp-timeout conntrack-udp-timeout-stream iptables-min-sync-period iptables-sync-period
        ipvs-min-sync-period ipvs-sync-period ipvs-tcp-timeout ipvs-tcpfin-timeout ipvs-udp-timeout""",
    float="kube-api-qps",
    int32="conntrack-max-per-core conntrack-min iptables-masquerade-bit kube-api-burst oom-score-adj",
    ip="bind-address",
    string="""boot-id-file cluster-cidr config detect-local-mode healthz-bind-address hostname-override
        ipvs-scheduler kube-api-content-type kubeconfig machine-id-file master metrics-bind-address
        pod-bridge-interface pod-interface-name-prefix proxy-mode show-hidden-metrics-for-version
        write-config-to""",
    strings="ipvs-exclude-cidrs nodeport-addresses",
)

PLUGINS_WITHOUT_EFFECT = (
    "AlwaysAdmit", "AlwaysDeny", "AlwaysPullImages", "ClusterTrustBundleAttest", "DenyServiceExternalIPs",
    "EventRateLimit", "ExtendedResourceToleration", "ImagePolicyWebhook", "LimitPodHardAntiAffinityTopology",
    "NamespaceAutoProvision", "NamespaceExists", "OwnerReferencesPermissionEnforcement", "PodNodeSelector",
    "PodTolerationRestriction", "PodTopologyLabels",
)  # fmt: skip
ADMISSION_PLUGINS = (
    *(plugin_name(getattr(plugin, "admit", None) or plugin.validate) for plugin in PLUGINS),
    *PLUGINS_WITHOUT_EFFECT,
)
