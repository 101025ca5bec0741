"""Hash source code, to tell whether a checkpoint was written by the same code.

``simulate`` and ``zoo`` do not store their calls to the model, so they can only verify a checkpoint by
repeating its work. A different digest triggers that verification; it never rejects a checkpoint by itself.
"""

import re
import sys
from collections.abc import Iterable
from contextlib import suppress
from functools import cache
from hashlib import blake2b
from pathlib import Path
from sysconfig import get_paths

COMMENT_LINE = re.compile(rb"^ *(#.*)?\r?\n", re.MULTILINE)
PACKAGE = Path(__file__).parents[2]


@cache
def seatrial_digest() -> str:
    """Return a digest of seatrial's source files that can affect a result, ignoring comment lines.

    The version number does not suffice, because different commits can share it.
    """
    digest = blake2b(digest_size=16)
    for file in sorted(PACKAGE.rglob("*.py")):
        if not {"cli", "locale", "render"} & {*file.relative_to(PACKAGE).parts}:
            digest.update(COMMENT_LINE.sub(b"", file.read_bytes()))
    return digest.hexdigest()


def source_digest(names: Iterable[object]) -> str:
    """Return a digest of the source of seatrial and of the user's imported modules.

    An installed package is included only if a string of the form ``package:model`` in `names` refers to it.
    """
    digest = blake2b(seatrial_digest().encode(), digest_size=16)
    libraries = tuple(get_paths()[name] for name in ("stdlib", "purelib", "platlib"))
    named = {re.split("[.:]", name)[0] for name in names if isinstance(name, str) and ":" in name}
    for name, module in sorted(sys.modules.items()):
        path = getattr(module, "__dict__", {}).get("__file__") or ""
        is_user_module = not path.startswith(libraries) or name.partition(".")[0] in named
        if is_user_module and path.endswith(".py") and not Path(path).is_relative_to(PACKAGE):
            with suppress(OSError):
                digest.update(Path(path).read_bytes())
    return digest.hexdigest()
