# rule: etcd can return an object as it was at an earlier revision.
# source: etcd.io/docs, interacting with etcd (read past version of keys)
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=31 app=none
run 10s
kubectl create configmap colour --from-literal=is=blue
run 1s
    configmap/colour created

shell "rev=$(kubectl get configmap colour -o jsonpath={.metadata.resourceVersion})"
run 1s

kubectl patch configmap colour -p '{"data":{"is":"red"}}'
run 1s
    configmap/colour patched

etcdctl get /registry/configmaps/default/colour | grep '"is"'
run 1s
    /registry/configmaps/default/colour
    {
      "apiVersion": "v1",
      "kind": "ConfigMap",
      "metadata": {
        "name": "colour",
        "namespace": "default",
        "uid": "d1f2d95d-5c3d-4b05-8ef7-a75dbd987f75",
        "creationTimestamp": "2026-01-01T00:00:10Z",
        "managedFields": [
          {
            "manager": "kubectl-create",
            "operation": "Update",
            "apiVersion": "v1",
            "time": "2026-01-01T00:00:10Z",
            "fieldsType": "FieldsV1",
            "fieldsV1": {
              "f:data": {}
            }
          },
          {
            "manager": "kubectl-patch",
            "operation": "Update",
            "apiVersion": "v1",
            "time": "2026-01-01T00:00:11Z",
            "fieldsType": "FieldsV1",
            "fieldsV1": {
              "f:data": {
                "f:is": {}
              }
            }
          }
        ],
        "resourceVersion": "22"
      },
      "data": {
        "is": "red"
      }
    }
must *"is": "red"*

etcdctl get /registry/configmaps/default/colour --rev=$rev | grep '"is"'
run 1s
    /registry/configmaps/default/colour
    {
      "apiVersion": "v1",
      "kind": "ConfigMap",
      "metadata": {
        "name": "colour",
        "namespace": "default",
        "uid": "d1f2d95d-5c3d-4b05-8ef7-a75dbd987f75",
        "creationTimestamp": "2026-01-01T00:00:10Z",
        "managedFields": [
          {
            "manager": "kubectl-create",
            "operation": "Update",
            "apiVersion": "v1",
            "time": "2026-01-01T00:00:10Z",
            "fieldsType": "FieldsV1",
            "fieldsV1": {
              "f:data": {
                "f:is": {},
                ".": {}
              }
            }
          }
        ],
        "resourceVersion": "19"
      },
      "data": {
        "is": "blue"
      }
    }
must *"is": "blue"*
