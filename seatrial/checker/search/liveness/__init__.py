"""Liveness checking: decide on the complete state graph whether every fair run satisfies a property.

In a finite graph, an infinite run ends up in one strongly connected component. A property is therefore
violated if a run that is still waiting for its goal can reach a component in which it can stay forever,
fairly, without the goal. `fairness` finds such components, and `lasso` turns one into a stem and a loop.
Stopping counts as a run too, if no fair action is enabled.

For example, a sender that retries forever forms a cycle in which nothing arrives. It violates "eventually a
message arrives" unless it is unfair, as it is if a fair delivery is enabled throughout and never taken.

Bounds must not decide the verdict. A pruned action counts as enabled, so a lasso is fair without the bounds
too. If there is no lasso, but a bound prunes a fair action while the property could still be violated, the
result is *undetermined* instead of HOLDS.

`validation` confirms each lasso against the model, without the graph. Start at `decision`.
"""
