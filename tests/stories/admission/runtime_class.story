# rule: A pod needs its RuntimeClass, and gets the overhead and the node selector of that class.
# source: plugin/pkg/admission/runtimeclass/admission.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=7 app=none
run 15s
kubectl run boxed --image=nginx --overrides='{"spec":{"runtimeClassName":"sandbox"}}'
run 1s
    Error from server (Forbidden): pods "boxed" is forbidden: pod rejected: RuntimeClass "sandbox" not found
must *RuntimeClass "sandbox" not found*

kubectl apply -f - {"apiVersion":"node.k8s.io/v1","kind":"RuntimeClass","metadata":{"name":"sandbox"},"handler":"runc","overhead":{"podFixed":{"cpu":"250m"}},"scheduling":{"nodeSelector":{"kubernetes.io/os":"linux"}}}
run 1s
    runtimeclass.node.k8s.io/sandbox created

kubectl run boxed --image=nginx --overrides='{"spec":{"runtimeClassName":"sandbox"}}'
run 1s
    pod/boxed created

kubectl get pod boxed -o jsonpath={.spec.overhead}{.spec.nodeSelector}
run 1s
    {"cpu":"250m"}{"kubernetes.io/os":"linux"}
must *{"cpu":"250m"}{"kubernetes.io/os":"linux"}*
