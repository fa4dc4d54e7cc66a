# rule: kubectl describe shows a gRPC probe and an image that needed no pull. The field path spec.host is an alias of spec.nodeName.
# source: kubectl/pkg/describe/describe.go (DescribeProbe); kubernetes/pkg/kubelet/images/image_manager.go; kubernetes/pkg/apis/core/pods/helpers.go; v1.37
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=31 app=none
run 10s
kubectl run first --image=nginx:1.27
run 10s
    pod/first created

kubectl apply -f - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "web", "image": "nginx:1.27", "readinessProbe": {"grpc": {"port": 80, "service": "web"}}, "env": [{"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.host"}}}]}]}}
run 10s
    pod/web created

kubectl describe pod web
run 1s
    Name:             web
    Namespace:        default
    Priority:         0
    Service Account:  default
    Node:             worker-1/192.168.0.1
    Start Time:       Thu, 01 Jan 2026 00:00:20 +0000
    Labels:           <none>
    Annotations:      <none>
    Status:           Running
    IP:               10.244.1.3
    IPs:
      IP:  10.244.1.3
    Containers:
      web:
        Container ID:   containerd://0cc266187e2e6de010fa1185244f0ae766fd9cf5c2187d7c5ab1da54631e3a98
        Image:          nginx:1.27
        Image ID:       docker.io/library/nginx@sha256:6965a10c15290ad0b29ca7fd1866de1850408b3cb15fb11a3bbbbc2fddb158bd
        Port:           <none>
        Host Port:      <none>
        State:          Running
          Started:      Thu, 01 Jan 2026 00:00:20 +0000
        Ready:          False
        Restart Count:  0
        Readiness:      grpc <pod>:80 web delay=0s timeout=1s period=10s successThreshold=1 failureThreshold=3
        Environment:
          NODE:   (v1:spec.host)
        Mounts:
          /var/run/secrets/kubernetes.io/serviceaccount from kube-api-access-hrzd7 (ro)
    Conditions:
      Type                        Status
      PodReadyToStartContainers   True
      Initialized                 True
      Ready                       False
      ContainersReady             False
      PodScheduled                True
    Volumes:
      kube-api-access-hrzd7:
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
      Type     Reason     Age   From               Message
      ----     ------     ----  ----               -------
      Normal   Scheduled  10s   default-scheduler  Successfully assigned default/web to worker-1
      Normal   Pulled     10s   kubelet            Container image "nginx:1.27" already present on machine and can be accessed by the pod
      Normal   Created    10s   kubelet            Container created
      Normal   Started    10s   kubelet            Container started
      Warning  Unhealthy  9s    kubelet            Readiness probe failed: timeout: failed to connect service "10.244.1.3:80" within 1s: context deadline exceeded
must *grpc <pod>:80 web delay=0s*
must *already present on machine and can be accessed by the pod*

kubectl exec web -- printenv NODE
run 1s
    worker-1
must worker-1
