"""The mode "Follow me": the whole class watches one cluster, and predicts, answers and asks on its phones.

1. The console runs the script of a lesson page on the lecture's cluster, so its main button leads through the
   lesson as a learner's does. `static/js/lecture/presenter.js` posts each step that it shows.
2. `lectures.show` renders that step once, as a slide. `SlideConsumer` sends it to all pages and projectors.
3. These pages watch the cluster through `FollowerConsumer`, in the scene that the slide names.
4. `credits.py` adds the results of the cluster to the progress of those who followed.
5. Afterwards, a learner who opens the lesson gets a copy of the cluster (`lectures.hand_over`).
"""
