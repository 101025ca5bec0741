"""The verbs of scripted Kubernetes runs, and the steps with which they pass time."""
