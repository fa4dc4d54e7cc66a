"""kubectl: executes a command line with requests to the API server, and returns the printed text."""
