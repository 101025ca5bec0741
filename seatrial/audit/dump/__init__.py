"""Read the output of ``kubectl get`` and ``etcdctl member list``.

`reader` is the entry point, and `sources` reads files, streams and directories. `seatrial.manifests` parses
them, and indexes the objects by kind and name. The other modules each read one part of the API. The result is
a `seatrial.audit.cluster.Cluster`; no later stage sees a raw object.

A dump is untrusted input: its size, nesting and YAML aliases are limited. A constraint that the model does
not support is recorded instead of dropped, so that the answers that depend on it become unknown. Only the
fields that affect scheduling are copied, so secrets in ``env`` or annotations go no further.
"""
