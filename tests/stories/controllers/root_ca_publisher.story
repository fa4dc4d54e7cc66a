# rule: The ConfigMap kube-root-ca.crt comes back when it is deleted or changed.
# source: kubernetes/pkg/controller/certificates/rootcacertpublisher/publisher.go
# shows: PlanMade TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
    node worker-1 has no range of pod addresses, so it gets 10.244.1.0/24
    The node controller takes not-ready:NoSchedule off worker-1
    The node controller takes not-ready:NoSchedule off worker-1

kubectl delete configmap kube-root-ca.crt --wait=false
run 1s
    configmap "kube-root-ca.crt" deleted from default namespace
    Namespace default needs the cluster's certificate
must Namespace default needs the cluster's certificate

kubectl patch configmap kube-root-ca.crt -p '{"data":{"ca.crt":"mine"}}'
run 1s
    configmap/kube-root-ca.crt patched
    The cluster's certificate in namespace default was changed
must *certificate in namespace default was changed

kubectl get configmap kube-root-ca.crt -o jsonpath={.data}
run 1s
    {"ca.crt":"-----BEGIN CERTIFICATE-----\nMIIBKjCB3aADAgECAhEAyuZpQdnvvUBOTYh1jqZ2cDAFBgMrZXAwFTETMBEGA1UE\nAwwKa3ViZXJuZXRlczAeFw0yNTEyMzEyMzU1MDBaFw0zNTEyMzAwMDAwMDBaMBUx\nEzARBgNVBAMMCmt1YmVybmV0ZXMwKjAFBgMrZXADIQDdAiwHgjgnZGw0SL/Biheu\nU8zeo5cKfU7XR2y06yLoP6NCMEAwDgYDVR0PAQH/BAQDAgKEMA8GA1UdEwEB/wQF\nMAMBAf8wHQYDVR0OBBYEFAof/6sJxw9kawd9d8SekiPicbmaMAUGAytlcANBAKoT\neSDKjaeuuG+SD4cupaJHjqeLLB8EA+Qkq99Jn+YXR7Z0Bcj1sIPNYIQEULETWueL\nDliwYf0FZGtWT0ufYQQ=\n-----END CERTIFICATE-----\n"}
must *BEGIN CERTIFICATE*
