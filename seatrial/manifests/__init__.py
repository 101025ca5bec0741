"""Read Kubernetes objects from JSON and YAML, for the audit and for the workloads of the full model.

`documents` parses a file, `objects` finds the objects in it, and `fields` gives typed access to one of them.
`selectors` and `constraints` read the rules that place a pod, and `labels` evaluates selectors and
tolerations. `workloads` reduces the manifests that `files` finds to what the full model needs.

The input is untrusted, and may hold secrets. Its size, nesting and YAML aliases are limited, and an error
names a field without quoting its value.
"""
