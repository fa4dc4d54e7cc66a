"""A class while it is taught: lectures, help, class faults, the projector, and sessions.

The path of a change to the console:

1. A transaction commits, and each table that it wrote gets a new version (`k8sarch/database/changes.py`).
2. A notice (`courses/notices.py`) wakes the consoles and projectors of the class. Without one, they wake once
   a second.
3. They share a `LiveClass` (`live_class.py`). It reads the running clusters in the event loop, and
   passes plain data to the render thread.
4. There, a `@followed` function runs again only if a table or a result that it has read has changed.
   `@polled` functions read everything else, such as the time (`memo.py`).
5. The consumer checks the instructor's right, and sends the parts and tiles that differ.
"""
