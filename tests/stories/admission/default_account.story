# rule: A pod needs its service account. For the account default, the API server waits a moment.
# source: kubernetes/plugin/pkg/admission/serviceaccount/admission.go
# shows: TerminalPrinted

cluster control_planes=1 workers=1 zones=1 seed=27 app=none
run 10s
fault switch_off_controller controller=serviceaccount
run 30s
kubectl create namespace lab
run 1s
    namespace/lab created

kubectl run web --image=nginx:1.27 -n lab
run 3s
    Error from server (Forbidden): pods "web" is forbidden: error looking up service account lab/default: serviceaccount "default" not found
must *serviceaccount "default" not found

heal switch_off_controller controller=serviceaccount
run 30s
shell "kubectl create namespace new; kubectl run web --image=nginx:1.27 -n new"
run 2s
    namespace/new created
    pod/web created
must pod/web created
