# A term with one class of 90 minutes a week. "about" is for learners, and "notes" for the teacher; both are plain text.
# A class opens with questions on earlier weeks. The question after a lesson applies it to a case that it did not show.
# Homework ends with the tour that prepares the next class. An exercise needs only lessons of this week or earlier ones.
weeks:
  - title: Desired state
    about: You can draw a cluster, and say who acts when what exists differs from what you asked for.
    notes: >-
      Show the join code, and then the deadlines and the rule for late work. Collect answers to the opening question on a board,
      and tick them off during the tour. For every question with choices: let learners vote alone, and if they disagree, let them
      convince a neighbour and ask again.
    ask:
      - question: Your application runs in one container on one machine. What can go wrong at night?
    in_class:
      - lesson: "0.0"
      - lesson: "0.1"
        ask:
          - question: A Deployment has five pods. How do you get rid of them for good?
            right: Scale it to zero
            wrong: [Delete all five at once, Stop their containers on the nodes]
          - question: How does a kubelet learn that it has a new pod?
            right: It watches the API server
            wrong: [The scheduler calls it, It reads the pod from etcd]
    at_home: ["0.3"]
  - title: Releases that go wrong
    about: You can ship a new version, find out why it does not start, and go back.
    notes: >-
      Teach one habit today: get, describe, logs, in this order. Before anybody repairs something, ask which line of the output
      names the cause. The homework has the first design challenge; show how a design is tested.
    ask:
      - question: You delete a pod of a Deployment. Who creates the next one?
        right: A controller
        wrong: [The scheduler, The kubelet]
      - question: What does kubectl rollout undo not bring back?
        right: The data
        wrong: [The image, The pod template]
    in_class:
      - lesson: "0.4"
        ask:
          - question: A rollout has passed its progress deadline. What does Kubernetes do?
            right: It reports that, and keeps trying
            wrong: [It goes back to the last working version, It stops the old pods]
      - lesson: "0.5"
        ask:
          - question: A container has been restarted six times. How many pods were created for it?
            right: One
            wrong: [Six, Seven]
    at_home: ["0.6", "1.0"]
    exercises: [why-it-restarted, back-to-a-working-release]
  - title: The API server
    about: You can follow a request through its checks, and say what still works while no API server answers.
    notes: >-
      Many expect visitors' requests to pass through the API server. Let two learners draw the path of a kubectl command and that
      of a visitor's request, and correct the drawings only after the first lesson.
    ask:
      - question: A pod shows ImagePullBackOff. Where do you find the reason?
        right: In its events
        wrong: [In the log of its container, In the log of the scheduler]
    in_class:
      - lesson: "1.1"
        ask:
          - question: No API server answers, and a container of a Deployment crashes. What happens?
            right: The kubelet restarts it
            wrong: [It stays down until an API server is back, A new pod replaces it]
      - lesson: "1.2"
        ask:
          - question: A script gets 401 Unauthorized. What can help?
            right: A valid token
            wrong: [A RoleBinding, A larger quota]
      - lesson: "1.4"
        ask:
          - question: kubectl no longer lists a pod that you deleted by force. What do you know about its container?
            right: It may still run
            wrong: [It has stopped, It will stop within 30 seconds]
    at_home: ["1.3", "1.5", "2.0"]
    exercises: [rights-for-a-program]
  - title: etcd and consensus
    about: You can say when a write counts, how a leader is elected, and how many members may fail.
    notes: >-
      Let five learners stand up as the members of etcd. Split them into two groups, and ask which group may elect a leader.
      Repeat with four. After the lessons, let the class fill in a table of members, majority and tolerated failures.
    ask:
      - question: A quota is used up, and you scale a Deployment up. What do you see?
        right: No new pods
        wrong: [New pods that stay Pending, An error from kubectl scale]
    in_class:
      - lesson: "2.2"
        ask:
          - question: Why does each member wait for a random time before it asks for votes?
            right: So that votes are rarely split
            wrong: [So that each member leads equally often, So that the old leader can return]
      - lesson: "2.3"
        ask:
          - question: You add a fourth member to three. How many may fail now?
            right: One
            wrong: [Two, Three]
    at_home: ["2.1", "2.4", "2.5", "3.0"]
  - title: Scheduling
    about: You can say why a pod runs where it does, and why another one stays Pending.
    notes: >-
      The usual mistake is to think that the scheduler looks at what pods use. Keep two columns on the board, "requested" and
      "used", and ask at each decision which one counted.
    ask:
      - question: Two of five members of etcd are down. Can you create a pod?
        right: "Yes"
        wrong: ["No", Only after a restore]
    in_class:
      - lesson: "3.1"
        ask:
          - question: You add an empty node to a busy cluster. What happens to the running pods?
            right: They stay where they are
            wrong: [The scheduler moves some of them, The largest one moves]
      - lesson: "3.2"
        ask:
          - question: A node offers 4 CPUs. Its pods request 3.5 and use 0.2. Does a pod that requests 1 fit?
            right: "No"
            wrong: ["Yes", Only if it has no limit]
    at_home: ["3.3", "3.4", "3.5", "4.0"]
    exercises: [replicas-are-missing, reserve-a-node]
  - title: Controllers
    about: You can say how a controller decides, and choose the right one for a workload.
    notes: >-
      Go back to the deleted pod of the first week, and let pairs write the controller's loop in five lines of pseudocode.
      After the first lesson, ask whose loop still works if it misses an event.
    ask:
      - question: A pod tolerates the taint of one node. Where can it run?
        right: There, or on a node without taints
        wrong: [Only on the node with that taint, Anywhere but on the node with that taint]
    in_class:
      - lesson: "4.1"
        ask:
          - question: While the controllers are down, you scale from 3 to 10, and then to 4. How many pods do they create afterwards?
            right: One
            wrong: [Seven, None]
      - lesson: "4.4"
        ask:
          - question: You scale a StatefulSet from two pods to three for the first time. What is on the new disk?
            right: Nothing
            wrong: [A copy of the first disk, A third of the data]
    at_home: ["4.2", "4.3", "4.6", "4.8", "5.0"]
    exercises: [nightly-report]
  - title: Pods on a node
    about: You can say what the kubelet does for a pod, and give the pod the right probes, limits and settings.
    notes: >-
      Half of the term is over. Open the Overview before the class, and use the spare time for what it says to repeat.
      Today, keep asking whether a container was restarted or a pod was replaced, and by whom.
    ask:
      - question: A log collector must run on every node, also on future ones. What do you create?
        right: A DaemonSet
        wrong: [A StatefulSet, A Deployment with one replica for each node]
    in_class:
      - lesson: "5.1"
        ask:
          - question: A kubelet has just crashed. What happens to the containers on its machine?
            right: They keep running
            wrong: [They stop with it, They are paused until it is back]
      - lesson: "5.3"
        ask:
          - question: The liveness probe of every web pod asks the database, which is down. What happens?
            right: All web containers are restarted
            wrong: [The database is restarted, The web pods move to other nodes]
    at_home: ["5.2", "5.4", "5.5", "5.6"]
    exercises: [pod-does-not-start, never-finishes-starting]
  - title: Services and the network
    about: You can follow a request from a name to a pod, and find the step at which it fails.
    notes: >-
      Write "name, address of the Service, address of the pod, node" on the board. Each lesson breaks one step between them.
      After each, let the class name a test that tells this fault from the other two.
    ask:
      - question: The readiness probe of a pod keeps failing. What happens?
        right: Its Service stops using it
        wrong: [Its container is restarted, It is replaced by a new pod]
    in_class:
      - lesson: "5.7"
        ask:
          - question: kube-proxy crashes on a node, and no pod changes. What happens to requests for a Service there?
            right: They still work
            wrong: [They all fail, They go through another kube-proxy]
      - lesson: "5.8"
        ask:
          - question: A Service answers at its address, but not under its name. What do you check first?
            right: Cluster DNS
            wrong: [Its selector, The readiness of its pods]
      - lesson: "5.9"
        ask:
          - question: A pod reaches the addresses of pods on its own node, but no others. What do you check first?
            right: The network plugin
            wrong: [Cluster DNS, The rules of kube-proxy]
    at_home: ["5.10", "5.11", "5.12", "6.0"]
    exercises: [publish-on-a-port]
  - title: When a node fails
    about: You can say what happens, and when, after a worker dies, and take one out of service without errors.
    notes: >-
      This week needs all the earlier ones. At each event after the power cut, let a learner name the component that acts next.
      End with a debate: what would you gain and lose if the cluster waited only five seconds?
    ask:
      - question: The heartbeats of a node have stopped. What does the control plane know?
        right: Only that it hears nothing
        wrong: [That the machine is off, That the pods there have stopped]
    in_class:
      - lesson: "6.1"
        ask:
          - question: A pod without a controller ran on a node that is dead for good. Where does it run an hour later?
            right: Nowhere
            wrong: [On another node under the same name, On another node under a new name]
      - lesson: "6.4"
        ask:
          - question: What does a disruption budget not protect you from?
            right: A power cut
            wrong: [A drain, An eviction through the API]
    at_home: ["6.2", "6.3", "6.5", "7.0"]
    exercises: [node-not-ready, empty-a-node]
  - title: A highly available control plane
    about: You can say how each part of the control plane is replaced, and find the single points of failure in a design.
    notes: >-
      Draw a table with etcd, the API server and the controller manager. Let the class fill in how many copies work at once,
      and how many must survive. Many apply the majority of etcd to all three.
    ask:
      - question: Why is the pod of a StatefulSet on a silent node not replaced by itself?
        right: It may still be writing
        wrong: [Its disk must be copied first, Its name belongs to that node]
    in_class:
      - lesson: "7.1"
        ask:
          - question: Two of three schedulers are down, and everything else works. Do new pods get nodes?
            right: Yes, once the third has the Lease
            wrong: ["No, the schedulers have no majority", Only every third pod does]
      - lesson: "7.4"
        ask:
          - question: Which placement of etcd members survives the loss of any one zone?
            right: 2 + 2 + 1
            wrong: [3 + 3, 3 + 1 + 1]
    at_home: ["7.2", "7.3", "7.6", "9.0"]
    exercises: [control-plane-without-reserve]
  - title: Building and upgrading a cluster
    about: You can build a cluster from bare machines, and repair it when kubectl no longer answers.
    notes: >-
      Leave the second question open until the first lesson has answered it. That lesson reviews the whole course: before each component
      starts, ask how far the Deployment will get.
    ask:
      - question: Which component reads and writes etcd?
        right: Only the API server
        wrong: [Every part of the control plane, The API server and the kubelets]
      - question: The API server runs in a pod, and pods are created through the API server. How does the first one start?
    in_class:
      - lesson: "9.1"
        ask:
          - question: New pods exist, but have no node and no events. Which component is missing?
            right: The scheduler
            wrong: [The controller manager, The container runtime]
      - lesson: "9.3"
        ask:
          - question: The only API server does not start. What shows you its log?
            right: crictl logs
            wrong: [kubectl logs, journalctl -u kube-apiserver]
    at_home: ["9.2", "9.4", "9.5", "8.0"]
    exercises: [pods-stay-pending]
  - title: On call
    about: You can find the hidden cause of an outage from evidence, and repair it without doing more harm.
    notes: >-
      Nothing is new today, but nobody says which week applies. Form groups of three. Give no hints yourself; ask what the group has
      ruled out, and how. If there is an exam, say that its tasks work like the exercises, without hints.
    ask:
      - question: A new Deployment is stored, but it has no ReplicaSet. Where do you look?
        right: At the controller manager
        wrong: [At the scheduler, At the kubelets of the workers]
    in_class:
      - lesson: "8.1"
        ask:
          - question: What did you look at first? What would you look at first next time?
      - lesson: "8.2"
        ask:
          - question: Which alert would have told you before the visitors did?
    at_home: ["8.4", "8.7", "8.13"]
    exercises: [service-does-not-answer]
