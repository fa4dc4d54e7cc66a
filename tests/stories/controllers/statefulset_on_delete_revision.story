# rule: With the strategy OnDelete, the new revision of a StatefulSet becomes current after you have replaced all its pods.
# source: kubernetes/pkg/controller/statefulset/stateful_set_utils.go (completeUpdate), stateful_pod_control.go (recordPodEvent), v1.37
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=31 app=none
run 10s
kubectl apply -f - {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": {"updateStrategy": {"type": "OnDelete"}, "selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx:1.26"}]}}}}
run 10s
    statefulset.apps/db created

kubectl set image statefulset/db db=nginx:1.27
run 1s
    statefulset.apps/db image updated

kubectl delete pod db-0
run 20s
    pod "db-0" deleted from default namespace

kubectl get statefulset db -o 'jsonpath=current={.status.currentReplicas} updated={.status.updatedReplicas}'
run 1s
    current=1 updated=1
must current=1 updated=1

kubectl describe statefulset db
run 1s
    Name:               db
    Namespace:          default
    CreationTimestamp:  Thu, 01 Jan 2026 00:00:10 +0000
    Selector:           app=db
    Labels:             <none>
    Annotations:        <none>
    Replicas:           1 desired | 1 total
    Update Strategy:    OnDelete
    Pods Status:        1 Running / 0 Waiting / 0 Succeeded / 0 Failed
    Pod Template:
      Labels:  app=db
      Containers:
       db:
        Image:         nginx:1.27
        Port:          <none>
        Host Port:     <none>
        Environment:   <none>
        Mounts:        <none>
      Volumes:         <none>
      Node-Selectors:  <none>
      Tolerations:     <none>
    Volume Claims:     <none>
    Events:
      Type    Reason            Age                From                    Message
      ----    ------            ----               ----                    -------
      Normal  SuccessfulCreate  21s (x2 over 32s)  statefulset-controller  Create Pod db-0 in StatefulSet db successful
must *Create Pod db-0 in StatefulSet db successful*
