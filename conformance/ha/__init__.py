"""Run the same stories on a real three-member control plane and on the whole-cluster model."""
