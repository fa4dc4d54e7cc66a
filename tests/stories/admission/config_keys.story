# rule: A key of a ConfigMap or a Secret must be usable as a file name.
# source: apimachinery/pkg/util/validation/validation.go (IsConfigMapKey)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=3 app=none
run 10s
kubectl create configmap a --from-literal=ok.txt=1
run 1s
    configmap/a created
must configmap/a created

kubectl apply -f - {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "b"}, "data": {"conf/app.ini": "x"}}
run 1s
    The ConfigMap "b" is invalid: data[conf/app.ini]: Invalid value: "conf/app.ini": a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')
must *data?conf/app.ini?: Invalid value: *a valid config key must consist of*

kubectl apply -f - {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}, "data": {"a": "x"}, "binaryData": {"a": "eA=="}}
run 1s
    The ConfigMap "c" is invalid: data[a]: Invalid value: "a": duplicate of key present in binaryData
must *duplicate of key present in binaryData*

kubectl apply -f - {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "d"}, "stringData": {"..data": "x"}}
run 1s
    The Secret "d" is invalid: data[..data]: Invalid value: "..data": must not start with '..'
must *must not start with '..'*
