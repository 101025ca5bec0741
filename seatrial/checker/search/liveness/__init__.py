"""Liveness checking: decide on the complete state graph whether every fair run satisfies a property.

`graph` stores the states and transitions as arrays. `fairness` finds the components in which a fair run can
stay forever, and `lasso` builds a counterexample from one. `decision` combines them for each property, and
`validation` confirms the counterexample against the model.
"""
