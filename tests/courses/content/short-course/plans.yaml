plans:
  - slug: an-hour
    title: A class of an hour
    about: For everybody.
    before: [Charge the **laptops**.]
    steps:
      - {title: Arrive, minutes: 5, live: Say hello.}
      - {lesson: "0.1", minutes: 30, live: Do it together., ask: [{question: "Why is it dark?", right: No power, wrong: [It is night]}, {question: "And you?"}], skip: Leave it dark.}
      - {lesson: "1.1", minutes: 25, live: Let them work.}
