"""Put the processes, states, messages and actions of a scenario into words.

`describer` asks the scenario's `Description`, and falls back to the fields of a value. It returns the records
of `views`. Citations and the errors of scripts use it, as well as the renderers.
"""
