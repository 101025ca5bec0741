"""A mypy plugin that types ``Cluster("raft+…")`` for any features. The stub lists only the short names."""

import re
from collections.abc import Callable

COMBINED_NAME = re.compile(r"raft[a-z-]*(\+[a-z-]+)+")


def plugin(_version: str) -> type:
    """Return the plugin's class. The imports are local, because seatrial does not depend on mypy."""
    from mypy.nodes import StrExpr, TypeInfo  # noqa: PLC0415
    from mypy.plugin import FunctionContext, Plugin  # noqa: PLC0415
    from mypy.types import Instance, Type  # noqa: PLC0415

    class ClusterPlugin(Plugin):
        def get_function_hook(self, fullname: str) -> Callable[[FunctionContext], Type] | None:
            return self.cluster_type if fullname == "seatrial.typed.Cluster" else None

        def cluster_type(self, call: FunctionContext) -> Type:
            match call.args:
                case [[StrExpr(value=name)], *_] if COMBINED_NAME.fullmatch(name):
                    symbol = self.lookup_fully_qualified("seatrial.typed.RaftCluster")
                    if symbol is not None and isinstance(symbol.node, TypeInfo):
                        return Instance(symbol.node, [])
            return call.default_return_type

    return ClusterPlugin
