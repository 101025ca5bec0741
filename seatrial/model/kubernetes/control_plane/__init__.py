"""The control plane: API server, scheduler, controllers and the API load balancer."""
