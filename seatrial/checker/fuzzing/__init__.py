"""Random testing: the Hypothesis state machine behind `Fuzz`, simulation, and shrinking."""
