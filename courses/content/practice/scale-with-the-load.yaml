title: Scale with the load
minutes: 6
exams:
  CKA:
    domain: Workloads and Scheduling
    objective: Configure workload autoscaling
lessons: ["4.6", "3.2"]
values:
  ns: [billing, media, travel, support]
  app: [encoder, renderer]
  most: ["3", "4"]
  percent: ["60", "70", "75"]
setup:
  - kubectl create namespace <ns>
  - kubectl create deployment <app> -n <ns> --image=polinux/stress -- stress --cpu 1
goal: >-
  The Deployment `<app>` in the namespace `<ns>` is overloaded. Let it scale automatically between 2 and <most> pods,
  with a target CPU utilization of <percent> %. A pod counts as fully used at 500m.
done: The Deployment scales with its load.
checks:
  - say: An autoscaler has these bounds and this target.
    probe: kubectl get hpa -n <ns> -o jsonpath='{..scaleTargetRef.name} {..spec.minReplicas} {..spec.maxReplicas} {..target.averageUtilization}'
    prints: <app> 2 <most> <percent>
  - say: A pod counts as fully used at 500m.
    probe: kubectl get pods -n <ns> -l app=<app> -o jsonpath='{.items[*].spec.containers[0].resources.requests.cpu}' | grep -w 500m
  - say: Under the present load, the autoscaler asks for <most> pods.
    probe: kubectl wait hpa --all -n <ns> --for=jsonpath='{.status.desiredReplicas}'=<most> --timeout=85s
  - harm: you removed or replaced the program
    keeps: deployments/<ns>/<app>
    same: [..image, ..command]
hints:
  - >-
    `kubectl autoscale` creates a HorizontalPodAutoscaler. If its target stays unknown, read `kubectl describe hpa`.
  - Utilization is the usage divided by the request. Do these pods request CPU?
solution:
  - kubectl set resources deployment/<app> -n <ns> --requests=cpu=500m
  - kubectl autoscale deployment <app> -n <ns> --min=2 --max=<most> --cpu=<percent>%
another:
  - kubectl -n <ns> set resources deploy <app> --limits=cpu=0.5
  - kubectl -n <ns> autoscale deploy <app> --name=load --min=2 --max=<most> --cpu=<percent>%
wrong:
  - kubectl autoscale deployment <app> -n <ns> --min=2 --max=<most> --cpu=<percent>%
explanation: >-
  The autoscaler multiplies the number of pods by the ratio of the measured utilization to the target. Without a CPU
  request there is no utilization, and it only keeps the number within its bounds.
