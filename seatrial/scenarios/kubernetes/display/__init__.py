"""The wording and pictures with which users see a Kubernetes run. Start with `description`."""
