# rule: Each side of a connection accepts only certificates that its authority has signed, and that are valid by its own clock. O names the groups.
# source: kubernetes.io, "Authenticating", "PKI certificates and requirements"; Go crypto/x509/verify.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 10s
shell "openssl req -x509 -newkey rsa:2048 -nodes -keyout eve.key -out eve.crt -subj /CN=eve/O=system:masters; kubectl get nodes --client-certificate eve.crt --client-key eve.key"
run 1s
    [simulated] This is an Ed25519 key. No other algorithm is available here.
    error: You must be logged in to the server (Unauthorized)
must *You must be logged in*

shell "kubectl logs -n kube-system kube-apiserver-cp-1 | grep -c \"unknown authority\""
run 1s
    1
must 1

shell "kubectl get nodes --certificate-authority eve.crt"
run 1s
    Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority
must *certificate signed by unknown authority

shell "kubectl get nodes --client-key eve.key"
    error: tls: private key does not match public key

run 1s
must error: tls: private key does not match public key

shell "scp -q cp-1:/etc/kubernetes/pki/ca.* .; openssl verify -CAfile ca.crt eve.crt"
    CN = eve, O = system:masters
    error 20 at 0 depth lookup: unable to get local issuer certificate
    error eve.crt: verification failed

run 1s
must error eve.crt: verification failed

shell "openssl req -new -key eve.key -subj /CN=eve/O=ops | openssl x509 -req -CA ca.crt -CAkey ca.key -out eve.crt; kubectl auth whoami --client-certificate eve.crt --client-key eve.key"
run 1s
    Certificate request self-signature ok
    subject=CN = eve, O = ops
    ATTRIBUTE   VALUE
    Username    eve
    Groups      [ops system:authenticated]
must Groups *ops system:authenticated*

shell "ssh cp-1 kubectl get nodes -s https://127.0.0.1:6443"
run 1s
    Unable to connect to the server: tls: failed to verify certificate: x509: certificate is valid for 10.96.0.1, 192.168.1.1, not 127.0.0.1
must *certificate is valid for 10.96.0.1, 192.168.1.1, not 127.0.0.1

shell "ssh cp-1 openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -text"
    Certificate:
        Data:
            Version: 3 (0x2)
            Serial Number:
                7e:fe:87:57:05:40:0c:d8:e0:c2:86:c5:d4:ea:d6:24
            Signature Algorithm: ED25519
            Issuer: CN = kubernetes
            Validity
                Not Before: Dec 31 23:55:00 2025 GMT
                Not After : Jan  1 00:00:00 2027 GMT
            Subject: CN = kube-apiserver
            Subject Public Key Info:
                Public Key Algorithm: ED25519
                    ED25519 Public-Key:
                    pub:
                        14:5f:14:dd:22:50:83:d8:77:cb:fb:67:2e:74:0e:
                        5a:1b:36:7e:d5:67:30:77:62:80:ef:a9:93:ee:8b:
                        6e:f0
            X509v3 extensions:
                X509v3 Key Usage: critical
                    Digital Signature, Key Encipherment
                X509v3 Extended Key Usage:
                    TLS Web Server Authentication
                X509v3 Basic Constraints: critical
                    CA:FALSE
                X509v3 Authority Key Identifier:
                    0A:1F:FF:AB:09:C7:0F:64:6B:07:7D:77:C4:9E:92:23:E2:71:B9:9A
                X509v3 Subject Alternative Name:
                    DNS:cp-1, DNS:kubernetes, DNS:kubernetes.default, DNS:kubernetes.default.svc, DNS:kubernetes.default.svc.cluster.local, IP Address:10.96.0.1, IP Address:192.168.1.1
        Signature Algorithm: ED25519
        Signature Value:
            4c:5a:29:00:bb:2c:a4:ca:8a:97:c3:41:72:6a:a1:75:fd:87:
            f8:38:21:b4:33:a9:35:ac:86:b5:df:28:e3:29:f1:43:68:36:
            75:0d:54:c5:52:86:bd:ab:86:b5:64:a0:e6:a4:cb:b3:dd:d8:
            40:d1:45:52:39:60:04:dc:07:01

run 1s
must *DNS:cp-1, DNS:kubernetes, *

shell "ssh cp-1 kubeadm kubeconfig user --client-name=jo --validity-period=10s > jo.conf; KUBECONFIG=jo.conf kubectl auth whoami"
run 11s
    ATTRIBUTE   VALUE
    Username    jo
    Groups      [system:authenticated]
must Username *jo

shell "kubectl auth whoami --kubeconfig jo.conf"
run 1s
    error: You must be logged in to the server (Unauthorized)
must *You must be logged in*

fault clock_ahead machine=cp-1
run 1s
shell "ssh cp-1 kubeadm certs renew apiserver | tail -1"
    certificate for serving the Kubernetes API renewed

run 1s
shell "kubectl get nodes"
run 1s
    Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-01-01T00:00:32Z is before 2026-01-01T00:05:31Z
must *not yet valid: current time * is before *

heal clock_ahead machine=cp-1
run 1s
shell "ssh cp-1 kubeadm certs renew apiserver | tail -1"
    certificate for serving the Kubernetes API renewed

run 1s
shell "kubectl get nodes -o name"
run 1s
    node/cp-1
    node/worker-1
must node/cp-1
