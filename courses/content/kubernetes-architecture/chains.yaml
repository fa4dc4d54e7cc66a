# The causal chain of each lesson, for its handout. Written by: python3 manage.py lesson chain FILE...
'0.1':
- '0:00 You typed: kubectl delete pod web-5cc768c749-d5mbd -n shop.'
- 0:00 The API server marked web-d5mbd for deletion.
- 0:00 The ReplicaSet controller counted 4 of 5 pods and created web-mgbgr.
- 0:00 The scheduler bound web-mgbgr to worker-2.
- 0:00 The kubelet of worker-2 saw the name of its node in web-mgbgr and prepared the pod.
- 0:00 The runtime of worker-2 started the container of web-mgbgr.
'0.5':
- '0:00 You typed: kubectl create deployment greeter --image=greeter:1 -n shop.'
- 0:17 The program found no greeting and stopped with code 1.
- 0:37 The kubelet started the container for the fourth time.
- 0:39 The program again found no greeting and stopped with code 1.
- 0:39 The kubelet doubled the pause to 40 s and waits.
'1.3':
- '0:00 You typed: kubectl scale deployment web --replicas=4 -n staging.'
- 0:00 The API server accepted the Deployment's new count of four pods.
- 0:00 The Deployment controller scaled the ReplicaSet of web from 1 to 4.
- 0:00 The ReplicaSet controller counted its pods and asked for the missing ones.
- '0:00 The API server refused one more pod: the quota allows only two.'
'2.2':
- 0:00 You cut the power of cp-2.
- 0:01 etcd on cp-3 heard nothing from its leader cp-2 for 1.3 s.
- 0:01 etcd on cp-3 asked the others whether they would vote for it in term 4.
- 0:01 etcd on cp-3 stood for election in term 4 and voted for itself.
- 0:01 etcd on cp-1 voted for cp-3.
- 0:01 etcd on cp-3 had 2 of 3 votes and became the leader.
'5.7':
- 0:00 You froze kube-proxy on worker-1.
- '0:00 You typed: kubectl delete pod web-5cc768c749-hx9mk -n shop.'
- 0:00 The EndpointSlice controller no longer listed web-hx9mk as ready.
- 0:00 kube-proxy on worker-1 did not read the new list and kept its rule for web-hx9mk.
- 0:02 The kubelet of worker-2 stopped web-hx9mk, and its address was gone.
- 0:03 A request followed the rules of worker-1 to web-hx9mk and failed.
'6.1':
- 0:00 You cut the power of worker-2.
- 0:50 The node controller heard nothing from worker-2 for 50 s.
- 0:50 The node controller marked worker-2 as Unknown.
- 0:55 The node controller gave worker-2 a taint that asks its pods to leave.
- 5:55 The taint eviction controller waited 300 s and deleted the pod on worker-2.
- 5:55 The ReplicaSet controller created a new web pod.
'6.2':
- 0:00 A colleague pulled the cable of worker-2.
- 0:43 The node controller heard nothing from worker-2 for 50 s.
- 0:43 The node controller marked worker-2 as Unknown.
- 0:43 The node controller marked the web pod on worker-2 as not ready.
- 0:43 The EndpointSlice controller marked the address of the web pod on worker-2 as not ready.
'7.1':
- 0:00 You cut the power of cp-1.
- 0:15 The controller manager on cp-1 did not renew its Lease for 15 s.
- 0:15 The controller manager on cp-3 took the Lease.
- '0:30 You typed: kubectl scale deployment web --replicas=4 -n shop.'
- 0:30 The ReplicaSet controller counted 3 of 4 pods and created web-wt5kb.
- 0:30 The scheduler bound web-wt5kb to worker-3.
'7.2':
- 0:00 You cut the power of cp-2.
- 0:00 cp-2 went down without closing its connections.
- '0:03 You typed: kubectl get nodes.'
- 0:03 The load balancer sent the connection to cp-2, because the last health check had passed.
- 0:08 The load balancer gave up after 5 s and tried another API server.
'9.2':
- '0:00 You typed: kubectl apply -f https://raw.githubusercontent.com/kubernetes-sigs/kindnet/main/install-kindnet.yaml.'
- 0:00 The DaemonSet controller created a pod of the plugin for the node.
- 0:01 The container of the plugin started in the network of its machine.
- 0:01 A network configuration appeared in /etc/cni/net.d.
- 0:04 The kubelet reported that its node is Ready.
