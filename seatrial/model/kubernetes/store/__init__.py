"""etcd, the cluster's backing store: API objects, member state and replication."""
