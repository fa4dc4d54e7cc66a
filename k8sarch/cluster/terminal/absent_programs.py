"""Well-known programs that the terminal and the machines do not have, and what to type instead.

Source: kubernetes.io, "kubectl for Docker Users".
"""

LIST_CONTAINERS = "To list what runs: kubectl get pods --all-namespaces -o wide"
APPLY = "To create objects from a file: kubectl apply -f FILE"
FOR_CONTAINERS = {  # subcommand of docker and its relatives → advice
    "run": "To start a container: kubectl run NAME --image=IMAGE",
    "logs": "To read a log: kubectl logs POD",
    "exec": "To run a command in a container: kubectl exec POD -- COMMAND",
    "attach": "To see what a container prints: kubectl attach POD",
    "cp": "To copy a file: kubectl cp FILE POD:FILE",
    "inspect": "To see the details: kubectl describe pod POD",
    "stats": "To see the usage: kubectl top pods",
    "compose": APPLY,
    "restart": "To restart containers: kubectl rollout restart deployment NAME",
    **dict.fromkeys(("stop", "kill", "rm"), "To end a container: kubectl delete pod POD"),
    **dict.fromkeys(
        ("version", "info"), "To see the versions: kubectl version, or kubectl get nodes -o wide"
    ),
    **dict.fromkeys(
        ("build", "pull", "push", "images"),
        "The nodes pull the images that pods name. Try: kubectl run NAME --image=IMAGE",
    ),
}
CONTAINER_TOOLS = ("docker", "podman", "nerdctl", "ctr")
ADVICE = {
    **dict.fromkeys((*CONTAINER_TOOLS, "k9s"), LIST_CONTAINERS),
    "docker-compose": APPLY,
    "helm": 'Your own helm works with this cluster: click "Connect kubectl" to get its kubeconfig.',
    "kustomize": "kubectl includes it: kubectl kustomize FOLDER, or kubectl apply -k FOLDER",
    **dict.fromkeys(
        ("minikube", "kind", "k3s", "k3d", "microk8s", "eksctl", "gcloud", "aws", "az", "terraform"),
        "The cluster is running already. To list its machines: kubectl get nodes",
    ),
    **dict.fromkeys(
        ("systemctl", "service"),
        "To see whether the kubelets work: kubectl get nodes, or ssh worker-1 systemctl status kubelet",
    ),
    **dict.fromkeys(
        ("apt", "apt-get", "crictl", "iptables-save", "journalctl", "ss"),
        "It is on the machines of the cluster. To enter one: ssh worker-1",
    ),
    "dmesg": "To see what happened: kubectl events --all-namespaces",
    **dict.fromkeys(("ps", "htop", "free"), "To see what runs and what it uses: kubectl top pods"),
    **{
        name: f'Click "Connect kubectl" to pipe the output of your own kubectl into your own {name}, or '
        "select fields here with -o jsonpath='{.items[*].metadata.name}'."
        for name in ("jq", "yq")
    },
    **dict.fromkeys(
        ("kubens", "kubectx"),
        "To change the namespace: kubectl config set-context --current --namespace=NAME",
    ),
    **dict.fromkeys(
        ("ping", "nslookup", "dig", "nc", "telnet"),
        "To try the network from a pod: kubectl run test --rm -it --image=busybox -- sh",
    ),
    "stern": "To follow the logs of several pods: kubectl logs -f -l KEY=VALUE --prefix",
    "man": "To list the commands: kubectl help. To read about a kind: kubectl explain pods",
}


def advice_for(words: list[str]) -> str:
    """Return what to type instead of a command whose program is absent, or "" if it is not well known."""
    name = words[0]
    if name not in ADVICE:
        return ""
    special = [
        FOR_CONTAINERS[word] for word in words[1:3] if word in FOR_CONTAINERS and name in CONTAINER_TOOLS
    ]
    return f"{name} is not available here. {special[0] if special else ADVICE[name]}"
