# Plans for teachers. Each step has its minutes, and usually a lesson: what to do at the front ("live"), what to ask the
# class, and what to leave out if time is short ("skip"). A question without answers is for discussion.
plans:
  - slug: two-hours
    title: A two-hour class
    about: >-
      For people who know containers, but not Kubernetes. Afterwards they can ship a new version, and say what happens when a machine dies.
      Whoever takes part in everything has all three marks in four lessons.
    before:
      - Do the four lessons yourself. Their notes have all the answers.
      - Ask learners who are new to Kubernetes to do lesson 0.0 at home.
      - On Live, click **Try it with simulated learners**. They follow you through any lesson.
      - Start the server with `--classroom`, so that other devices reach it. Learners need only a browser.
      - Print this plan. When the time of a step has come, choose its lesson in the menu at the top of Live. That brings the class there.
    steps:
      - title: Arrive
        minutes: 10
        live: Open the projector. It shows the address and the code. Learners join with a nickname. Those who arrive early can cut the power of a worker on the home page.
        skip: Start as soon as half of the class is there. Whoever comes late joins with the same code.
      - lesson: "0.1"
        minutes: 20
        live: >-
          Stay in **Follow me** up to the result. Then choose **Work alone**, and leave time for the closing exercise.
        ask:
          - question: You did not create the new pod. Who did?
            right: The ReplicaSet controller
            wrong: [The API server, The kubelet]
          - question: What happens if you delete all five at once?
            right: Five new pods start
            wrong: [No pod comes back, The old five restart]
        skip: Leave the closing exercise for home.
      - lesson: "3.1"
        minutes: 25
        live: >-
          When everybody has predicted, choose **Work alone**. Each learner does the scheduler's work. Afterwards, let the class
          name what the scheduler looks at, and what it does not.
        ask:
          - question: Which component calls the kubelet when a pod has its node?
            right: None. It watches the API server
            wrong: [The scheduler, A controller]
        skip: Leave the closing exercise for home.
      - title: A break
        minutes: 10
        live: Look at the wall on Live. It shows who is stuck and who asked for help.
      - lesson: "0.3"
        minutes: 20
        live: When everybody has predicted, choose **Work alone**. Walk around, or watch the cluster of whoever is stuck.
        ask:
          - question: When does the first old pod stop?
            right: When a new one is ready
            wrong: [At once, After a fixed time]
          - question: What does an undo not bring back?
            right: The data
            wrong: [The image, The pod template]
        skip: Leave the rollback to version 1 for home.
      - lesson: "6.1"
        minutes: 30
        live: >-
          At each event, ask the room what comes next. After the result, choose **Work alone**:
          the learners put the causes in order.
        ask:
          - question: Why does the cluster wait at all?
            right: It may be only a loose cable
            wrong: [It copies the pods' memory, The scheduler is busy]
          - question: How long did visitors get errors?
            right: Less than a minute
            wrong: [About six minutes, Not at all]
        skip: Stop after the result. Learners can restore the power at home.
      - title: Wrap-up
        minutes: 5
        live: >-
          Everybody names one thing that was new to them. Show where the marks are, and explain that the questions come back after a few days.
          Whatever is missing can be done at home. Then click **End the class**.
  - slug: one-day
    title: A one-day workshop
    about: For people who will run an application on Kubernetes soon. Afterwards they can repair the usual faults, and find a cause from evidence. With breaks, it takes a little more than six hours.
    before:
      - Do all lessons of the plan yourself, and write down what your own clusters do differently.
      - Try **Break all clusters** with simulated learners.
      - Start the server with `--classroom`, so that other devices reach it. Learners need a laptop, because they will type a lot.
      - Ask learners who are new to Kubernetes to do lesson 0.0 at home.
      - Assign the lessons of the plan to the class.
      - Print this plan. When the time of a step has come, choose its lesson in the menu at the top of Live. That brings the class there.
    steps:
      - title: Arrive
        minutes: 15
        live: Open the projector. Learners join with the code and a nickname, and say what they want to run on Kubernetes.
      - lesson: "0.1"
        minutes: 20
        live: Stay in **Follow me** up to the result. Then choose **Work alone** for the closing exercise.
        ask:
          - question: You did not create the new pod. Who did?
            right: The ReplicaSet controller
            wrong: [The API server, The kubelet]
        skip: Leave the closing exercise for home.
      - lesson: "3.1"
        minutes: 25
        live: >-
          When everybody has predicted, choose **Work alone**. Each learner does the scheduler's work.
          Afterwards, draw the components on a board, with a line for each message.
        ask:
          - question: Which component calls the kubelet when a pod has its node?
            right: None. It watches the API server
            wrong: [The scheduler, A controller]
        skip: Leave the closing exercise for home.
      - lesson: "0.3"
        minutes: 20
        live: When everybody has predicted, choose **Work alone**. Whoever has finished helps a neighbour.
        ask:
          - question: When does the first old pod stop?
            right: When a new one is ready
            wrong: [At once, After a fixed time]
      - title: A break
        minutes: 15
        live: Look at the wall on Live for those who are stuck.
      - lesson: "0.5"
        minutes: 25
        live: >-
          Ask first who has seen CrashLoopBackOff at work. When everybody has predicted, choose **Work alone**. Learners work in pairs,
          but each in their own cluster, so that both get the marks.
        ask:
          - question: What tells you first whether a program gave up or was killed?
            right: Its exit code
            wrong: [Its number of restarts, The age of its pod]
        skip: Show the log at the front, and let the class repair the setting.
      - lesson: "3.2"
        minutes: 20
        live: When everybody has predicted, choose **Work alone**. Learners work in pairs again.
        ask:
          - question: More CPU is free than the pod wants. Why does it not fit?
            right: No single worker has enough
            wrong: [The workers are too busy, The scheduler keeps a reserve]
        skip: Leave this lesson for home.
      - lesson: "5.3"
        minutes: 25
        live: Let everybody write down which probe they would give to their own program. When everybody has predicted, choose **Work alone**.
        ask:
          - question: What should a liveness probe never ask?
            right: A service that all pods share
            wrong: [A port of its own container, A file of its own container]
        skip: Leave the part with the maintenance file for home.
      - title: Lunch
        minutes: 60
        live: Write the questions that are still open on a board.
      - lesson: "5.7"
        minutes: 20
        live: >-
          Stay in **Follow me** until you have frozen kube-proxy. Then choose **Work alone**: the learners
          delete a pod, and later resume kube-proxy. Collect ideas about why only some requests fail.
        ask:
          - question: What would you ask first in a real cluster?
            right: Which node the failing requests pass
            wrong: [Which pod has restarted, Whether etcd has a leader]
        skip: Leave this lesson for home.
      - lesson: "6.1"
        minutes: 35
        live: >-
          When everybody has predicted, choose **Work alone**, and click **Break all clusters**. While the learners let time pass,
          watch their tiles on the wall. Then let the class explain when the requests failed, and why they came back.
        ask:
          - question: Why does the cluster wait at all?
            right: It may be only a loose cable
            wrong: [It copies the pods' memory, The scheduler is busy]
          - question: Which of your own programs could wait for six minutes?
        skip: Stop after the result. Learners can restore the power at home.
      - lesson: "6.4"
        minutes: 20
        live: When everybody has predicted, choose **Work alone**. Ask those who finish early to drain two workers at once.
        ask:
          - question: What does a budget not protect you from?
            right: A power cut
            wrong: [A drain, An eviction through the API]
        skip: Demonstrate the blocked drain at the front, and leave the lesson for home.
      - title: A break
        minutes: 15
        live: Form groups of three for the incident.
      - lesson: "8.1"
        minutes: 40
        live: >-
          Each group investigates on one screen. One reads the evidence aloud, one types, one writes down the times. Nobody may change anything
          before the group agrees on a cause. Then everybody repairs their own cluster and names the cause, for the marks. Afterwards, compare the notes of the groups.
        ask:
          - question: What did you look at first? What would you look at first next time?
        skip: Stop when the cause is found, and leave the repair for home.
      - title: Wrap-up
        minutes: 20
        live: >-
          Answer the open questions. Everybody writes down one thing to change at work. Show the page "What next" and the lessons that are left.
          Then click **End the class**.
