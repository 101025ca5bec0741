"""Write the LLVM IR of the kernels that an ordinary search uses, so that the first one needs no Numba.

python -m tools.generate_kernels [DIRECTORY]
"""

import os
import sys
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any
from unittest.mock import patch

import seatrial
from seatrial.checker.jit import loader
from seatrial.checker.jit.compiler import compile_kernel


def compile_common_kernels() -> dict[str, str]:
    """Run searches without a cache, and return the IR of each kernel that they compile."""
    kernels = {}

    def record(function: Callable[..., Any], name: str, arguments: tuple[Any, ...]) -> Any:
        module = compile_kernel(function, name, arguments)
        kernels[name] = str(module)
        return module

    with (
        patch.dict(os.environ, SEATRIAL_KERNELS="native"),
        patch.object(loader, "_cache_directories", return_value=()),
        patch.object(loader, "notify_once"),
        patch("seatrial.checker.jit.compiler.compile_kernel", record),
    ):
        seatrial.check("raft", in_flight=3)  # its tables grow
        seatrial.check("raft-progress")  # liveness
        with suppress(seatrial.CheckFailed):
            seatrial.check("raft", mutant="quorum-half")
    return kernels


def main() -> None:
    """Replace the generated files."""
    directory = Path(sys.argv[1]) if len(sys.argv) > 1 else loader.GENERATED
    kernels = compile_common_kernels()
    directory.mkdir(exist_ok=True)
    for path in directory.glob("*.ll"):
        path.unlink()
    for name, ir in kernels.items():
        (directory / f"{name}.ll").write_text(ir, encoding="utf-8")
    (directory / "key.txt").write_text("\n".join(loader.ir_key()) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
