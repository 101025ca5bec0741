"""Compare real nodes with the model's variants for snapshots, leadership transfer and reads.

A `base.Extension` projects a real node onto its variant's state, predicts the step with the variant's
handlers, and compares the prediction with what the node did. Each step starts from the real state, so the
model never runs ahead of the node.

Each variant has a server class of its own, so they are compared one at a time. An event that belongs to one
variant, such as a snapshot's arrival, is compared with that variant. Any other event is compared with every
variant that is enabled, because an acknowledgement can also release a read or trigger TimeoutNow.
"""
