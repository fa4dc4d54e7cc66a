"""API Priority and Fairness: which requests an API server executes, queues or rejects under load."""
