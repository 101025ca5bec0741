"""How the arguments of a kernel get from the words that `Kernel` packs to the code that numba generates."""

from collections.abc import Iterable, Iterator
from hashlib import sha256
from typing import Any

import numpy as np
from llvmlite import ir
from numba import types
from numba.core import cgutils
from numba.core.typing.templates import AttributeTemplate
from numba.extending import infer_getattr, intrinsic, lower_getattr_generic, models, register_model
from numba.np.numpy_support import from_dtype

from seatrial.checker.search.compiled.kernels.instructions import ADDRESS, INT, WORD, Table, table_at

DATA, SHAPE = (object.__basicsize__ + offset for offset in (0, 16))
"""Where an array of numpy has the addresses of its first item and of its shape (`PyArrayObject_fields`)."""


def kind_of(value: Any) -> Any:
    """Return the type that an argument has for numba."""
    if isinstance(value, np.ndarray):
        return Table(from_dtype(value.dtype), value.ndim)
    if isinstance(value, tuple):
        kinds = {name: kind_of(one) for name, one in value._asdict().items()}  # type: ignore[attr-defined]
        return Fields(type(value), kinds)
    if isinstance(value, float):
        return types.float64
    return types.uint64 if isinstance(value, np.uint64) else types.int64


class Fields(types.Type):
    """A named tuple, as the address of its words: what is used of it is read there.

    Numba would give each array of it to each function that is called with it, which takes long to compile.
    Its class may have `WIDTHS`: how long the rows of some of its arrays always are.
    """

    def __init__(self, of: type, kinds: dict[str, Any]) -> None:
        self.kinds, self.widths = kinds, getattr(of, "WIDTHS", {})
        # The name tells types apart. It is short, as the name of each function that takes one has it.
        super().__init__(of.__name__ + sha256(repr(kinds).encode()).hexdigest()[:16])


@register_model(Fields)
class _Address(models.PrimitiveModel):
    def __init__(self, manager: Any, kind: Any) -> None:
        super().__init__(manager, kind, WORD)


@infer_getattr
class _KindOfField(AttributeTemplate):
    key = Fields

    def generic_resolve(self, fields: Any, name: str) -> Any:  # type: ignore[override]
        return fields.kinds.get(name)


@lower_getattr_generic(Fields)
def _field(context: Any, builder: Any, fields: Fields, words: Any, name: str) -> Any:
    at = sum(_size(kind) for kind in [*fields.kinds.values()][: [*fields.kinds].index(name)])
    value = _read(context, builder, words, at, fields.kinds[name])
    return builder.insert_value(value, WORD(fields.widths[name]), 2) if name in fields.widths else value


def _leaves(kinds: Iterable[Any]) -> Iterator[Any]:
    """Yield the types of the numbers and arrays that some arguments consist of."""
    for kind in kinds:
        yield from _leaves(kind.kinds.values()) if isinstance(kind, Fields) else [kind]


def _size(kind: Any) -> int:
    """Return how many words there are of an argument: of an array, its address and its shape."""
    return sum(1 + getattr(one, "ndim", 0) for one in _leaves([kind]))


def _load(builder: Any, address: Any, offset: int, kind: Any = WORD) -> Any:
    """Generate code that reads what does not change while a kernel runs."""
    there = builder.gep(builder.inttoptr(address, ADDRESS), [WORD(offset)])
    found = builder.load(builder.bitcast(there, kind.as_pointer()))
    found.set_metadata("invariant.load", builder.module.add_metadata([]))
    return found


def _read(context: Any, builder: Any, words: Any, at: int, kind: Any) -> Any:
    """Generate code that reads an argument, or a field of one, whose word or words begin at a place."""
    if isinstance(kind, Fields):
        return builder.add(words, WORD(8 * at))
    if isinstance(kind, types.Number):
        return _load(builder, words, 8 * at, context.get_value_type(kind))
    shape = [_load(builder, words, 8 * (at + 1 + axis)) for axis in range(kind.ndim)]
    return table_at(builder, _load(builder, words, 8 * at, ADDRESS), shape)


def entry_to(function: str, name: str, given: list[Any]) -> str:
    """Return the code that `Kernel` calls: it looks into the arrays, and calls a function in numba's way."""
    module = ir.Module()
    entry = ir.Function(module, ir.FunctionType(WORD, [WORD]), name)
    builder, words = ir.IRBuilder(entry.append_basic_block()), []
    for at, kind in enumerate(_leaves(given)):
        word = _load(builder, entry.args[0], 8 * at)
        if isinstance(kind, Table):
            words.append(_load(builder, word, DATA))
            words += [_load(builder, _load(builder, word, SHAPE), 8 * axis) for axis in range(kind.ndim)]
        else:
            words.append(word)
    there = cgutils.alloca_once_value(builder, cgutils.pack_array(builder, words))
    result, raised = (cgutils.alloca_once_value(builder, WORD(0)) for _ in range(2))
    called = ir.Function(module, ir.FunctionType(INT, [result.type, raised.type, WORD]), function)
    builder.call(called, [result, raised, builder.ptrtoint(there, WORD)])
    builder.ret(builder.load(result))
    return "\n".join(map(str, [called, entry, *module.metadata]))


def unpacking(given: list[Any]) -> Any:
    """Return a function for numba, from the address of the words to the arguments of these types."""

    def _unpack(typing: Any, words: Any) -> Any:  # noqa: ARG001  # as numba calls it
        def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
            read, at = [], 0
            for kind in given:
                read.append(_read(context, builder, values[0], at, kind))
                at += _size(kind)
            return context.make_tuple(builder, signature.return_type, read)

        return types.Tuple(given)(types.int64), generate

    return intrinsic(_unpack)
