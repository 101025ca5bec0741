"""Properties, scenarios and trace descriptions for the Kubernetes model."""
