# rule: With maxSurge 0, an old pod has to go before a new one is created. A ReplicaSet that begins with no pod gets no event.
# source: kubernetes/pkg/controller/deployment/util/deployment_util.go (NewRSNewReplicas), sync.go (getNewReplicaSet)
# shows: PlanMade

cluster control_planes=1 workers=1 zones=1 seed=6 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl create deployment web --image=nginx --replicas=2
run 5s
    Deployment default/web has no ReplicaSet of its template: its controller creates web-6dc5cd68db with 2 replicas
    ReplicaSet default/web-6dc5cd68db has 0 of 2 pods: its controller creates 2

kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
run 1s
kubectl set image deployment/web nginx=nginx:1.27
run 20s
    Deployment default/web has no ReplicaSet of its template: its controller creates web-99c749dc6 with 0 replicas
    Deployment default/web scales ReplicaSet web-6dc5cd68db down from 2 to 1
    ReplicaSet default/web-6dc5cd68db has 2 pods and wants 1: its controller deletes 1
    Deployment default/web scales ReplicaSet web-99c749dc6 up from 0 to 1
    ReplicaSet default/web-99c749dc6 has 0 of 1 pod: its controller creates 1
    Deployment default/web scales ReplicaSet web-6dc5cd68db down from 1 to 0
    ReplicaSet default/web-6dc5cd68db has 1 pod and wants 0: its controller deletes 1
    Deployment default/web scales ReplicaSet web-99c749dc6 up from 1 to 2
    ReplicaSet default/web-99c749dc6 has 1 of 2 pods: its controller creates 1
must Deployment default/web has no ReplicaSet of its template: its controller creates * with 0 replicas
must not ReplicaSet default/web-* has 0 of 2 pods: *

kubectl get events
run 1s
must *Scaled up replica set web-* from 0 to 1*
must not *from 0 to 0*
