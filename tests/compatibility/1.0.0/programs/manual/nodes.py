# nodes.py
def two_nodes_are_ready(cluster):
    return sum(node.is_ready for node in cluster.nodes) >= 2
