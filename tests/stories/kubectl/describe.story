# rule: describe shows an object with what belongs to it: its containers, its owner, its events.
# source: kubernetes/staging/src/k8s.io/kubectl/pkg/describe/describe.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=58 app=none
run 10s
kubectl create deployment front --image=nginx --replicas=1
run 10s
    deployment.apps/front created

kubectl describe pod front
run 1s
    Name:             front-7ddf9d546f-w4jhc
    Namespace:        default
    Priority:         0
    Service Account:  default
    Node:             worker-1/192.168.0.1
    Start Time:       Thu, 01 Jan 2026 00:00:10 +0000
    Labels:           app=front
                      pod-template-hash=7ddf9d546f
    Annotations:      <none>
    Status:           Running
    IP:               10.244.1.2
    IPs:
      IP:           10.244.1.2
    Controlled By:  ReplicaSet/front-7ddf9d546f
    Containers:
      nginx:
        Container ID:   containerd://0f8274ffb51c0741bc4e6ceb070fce337aff3c92b65fcf850a3098ae08ab6df7
        Image:          nginx
        Image ID:       docker.io/library/nginx@sha256:86cee2c10898a48ff47a0626f8202a2408b5893aff5df58ae10d83166e6d7b0e
        Port:           <none>
        Host Port:      <none>
        State:          Running
          Started:      Thu, 01 Jan 2026 00:00:12 +0000
        Ready:          True
        Restart Count:  0
        Environment:    <none>
        Mounts:
          /var/run/secrets/kubernetes.io/serviceaccount from kube-api-access-hw7nk (ro)
    Conditions:
      Type                        Status
      PodReadyToStartContainers   True
      Initialized                 True
      Ready                       True
      ContainersReady             True
      PodScheduled                True
    Volumes:
      kube-api-access-hw7nk:
        Type:                    Projected (a volume that contains injected data from multiple sources)
        TokenExpirationSeconds:  3607
        ConfigMapName:           kube-root-ca.crt
        Optional:                false
        DownwardAPI:             true
    QoS Class:                   BestEffort
    Node-Selectors:              <none>
    Tolerations:                 node.kubernetes.io/not-ready:NoExecute op=Exists for 300s
                                 node.kubernetes.io/unreachable:NoExecute op=Exists for 300s
    Events:
      Type    Reason     Age   From               Message
      ----    ------     ----  ----               -------
      Normal  Scheduled  10s   default-scheduler  Successfully assigned default/front-7ddf9d546f-w4jhc to worker-1
      Normal  Pulling    10s   kubelet            Pulling image "nginx"
      Normal  Pulled     9s    kubelet            Successfully pulled image "nginx" in 1.561s (1.561s including waiting). Image size: 72000000 bytes.
      Normal  Created    9s    kubelet            Container created
      Normal  Started    8s    kubelet            Container started
must Name: * front-*
must Controlled By: * ReplicaSet/front-*
must * Normal * Scheduled * default-scheduler * Successfully assigned *

kubectl create role reader --verb=get,list --resource=pods,pods/log,deployments.apps
run 1s
    role.rbac.authorization.k8s.io/reader created

kubectl describe role reader
run 1s
    Name:         reader
    Labels:       <none>
    Annotations:  <none>
    PolicyRule:
      Resources         Non-Resource URLs  Resource Names  Verbs
      ---------         -----------------  --------------  -----
      pods/log          []                 []              [get list]
      pods              []                 []              [get list]
      deployments.apps  []                 []              [get list]
must *deployments.apps * [[]get list]*

kubectl create rolebinding reader --role=reader --serviceaccount=default:robot
run 1s
    rolebinding.rbac.authorization.k8s.io/reader created

kubectl describe rolebinding reader
run 1s
    Name:         reader
    Labels:       <none>
    Annotations:  <none>
    Role:
      Kind:  Role
      Name:  reader
    Subjects:
      Kind            Name   Namespace
      ----            ----   ---------
      ServiceAccount  robot  default
must *ServiceAccount * robot * default*
