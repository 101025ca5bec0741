"""Format the states and steps of a Kubernetes run as text and pictures. Start with `description`."""
