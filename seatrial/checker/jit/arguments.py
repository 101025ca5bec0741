"""The native calling convention: unpack the machine words that `Kernel` passes into typed arguments.

Every compiled kernel has the same C signature: it takes the address of an array of 64-bit words, and returns
an integer. A number is one word. A NumPy array is passed as the address of its Python object, from which the
entry point reads the data pointer and the shape. A named tuple contributes the words of its fields.
"""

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

from seatrial.checker.jit.intrinsics import ADDRESS, INT, WORD, RawArray, make_array

DATA, SHAPE = (object.__basicsize__ + offset for offset in (0, 16))
"""Offsets of the data and shape pointers in a NumPy array object (`PyArrayObject_fields`)."""


def numba_type(value: Any) -> Any:
    """Return the Numba type of a kernel argument."""
    if isinstance(value, np.ndarray):
        return RawArray(from_dtype(value.dtype), value.ndim)
    if isinstance(value, tuple):
        kinds = {name: numba_type(item) for name, item in value._asdict().items()}  # type: ignore[attr-defined]
        return TupleReference(type(value), kinds)
    if isinstance(value, float):
        return types.float64
    return types.uint64 if isinstance(value, np.uint64) else types.int64


class TupleReference(types.Type):
    """A named tuple that is passed by address, with fields loaded on use.

    Numba's own tuples pass every field to every callee, which compiles slowly. The tuple's class may declare
    constant row lengths for its arrays in `WIDTHS`.
    """

    def __init__(self, tuple_class: type, kinds: dict[str, Any]) -> None:
        self.kinds, self.widths = kinds, getattr(tuple_class, "WIDTHS", {})
        # Numba identifies types by name. Keep it short, because it is mangled into function names.
        super().__init__(tuple_class.__name__ + sha256(repr(kinds).encode()).hexdigest()[:16])


@register_model(TupleReference)
class _Address(models.PrimitiveModel):
    def __init__(self, manager: Any, kind: Any) -> None:
        super().__init__(manager, kind, WORD)


@infer_getattr
class _FieldTyping(AttributeTemplate):
    key = TupleReference

    def generic_resolve(self, fields: Any, name: str) -> Any:  # type: ignore[override]
        return fields.kinds.get(name)


@lower_getattr_generic(TupleReference)
def _field(context: Any, builder: Any, fields: TupleReference, words: Any, name: str) -> Any:
    """Emit code that reads the field `name` of a named tuple, whose words start at the address `words`."""
    offset = sum(_size(kind) for kind in [*fields.kinds.values()][: [*fields.kinds].index(name)])
    value = _read(context, builder, words, offset, fields.kinds[name])
    # A declared width replaces the row length, field 2 of `RAW_ARRAY`, with a constant.
    return builder.insert_value(value, WORD(fields.widths[name]), 2) if name in fields.widths else value


def _leaves(kinds: Iterable[Any]) -> Iterator[Any]:
    """Yield the scalar and array types in these argument types, flattening tuples."""
    for kind in kinds:
        yield from _leaves(kind.kinds.values()) if isinstance(kind, TupleReference) else [kind]


def _size(kind: Any) -> int:
    """Return the size of an argument in words. An array takes its address and its shape."""
    return sum(1 + getattr(item, "ndim", 0) for item in _leaves([kind]))


def _load(builder: Any, address: Any, offset: int, kind: Any = WORD) -> Any:
    """Emit a load of a value that is constant while the kernel runs."""
    pointer = builder.gep(builder.inttoptr(address, ADDRESS), [WORD(offset)])
    value = builder.load(builder.bitcast(pointer, kind.as_pointer()))
    value.set_metadata("invariant.load", builder.module.add_metadata([]))
    return value


def _read(context: Any, builder: Any, words: Any, offset: int, kind: Any) -> Any:
    """Emit code that reads the argument or field at a word offset."""
    if isinstance(kind, TupleReference):
        return builder.add(words, WORD(8 * offset))
    if isinstance(kind, types.Number):
        return _load(builder, words, 8 * offset, context.get_value_type(kind))
    shape = [_load(builder, words, 8 * (offset + 1 + axis)) for axis in range(kind.ndim)]
    return make_array(builder, _load(builder, words, 8 * offset, ADDRESS), shape)


def entry_point_ir(function: str, name: str, argument_types: list[Any]) -> str:
    """Return LLVM IR for an entry point that unwraps NumPy arrays and calls a Numba-compiled function."""
    module = ir.Module()
    entry = ir.Function(module, ir.FunctionType(WORD, [WORD]), name)
    builder, words = ir.IRBuilder(entry.append_basic_block()), []
    for offset, kind in enumerate(_leaves(argument_types)):
        word = _load(builder, entry.args[0], 8 * offset)
        if isinstance(kind, RawArray):
            words.append(_load(builder, word, DATA))
            words += [_load(builder, _load(builder, word, SHAPE), 8 * axis) for axis in range(kind.ndim)]
        else:
            words.append(word)
    pointer = cgutils.alloca_once_value(builder, cgutils.pack_array(builder, words))
    result, exception = (cgutils.alloca_once_value(builder, WORD(0)) for _ in range(2))
    callee = ir.Function(module, ir.FunctionType(INT, [result.type, exception.type, WORD]), function)
    builder.call(callee, [result, exception, builder.ptrtoint(pointer, WORD)])
    builder.ret(builder.load(result))
    return "\n".join(map(str, [callee, entry, *module.metadata]))


def make_unpacker(argument_types: list[Any]) -> Any:
    """Return an intrinsic that converts the address of the words to a tuple of arguments."""

    def _unpack(typing: Any, words: Any) -> Any:  # noqa: ARG001  # as numba calls it
        def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
            arguments, offset = [], 0
            for kind in argument_types:
                arguments.append(_read(context, builder, values[0], offset, kind))
                offset += _size(kind)
            return context.make_tuple(builder, signature.return_type, arguments)

        return types.Tuple(argument_types)(types.int64), generate

    return intrinsic(_unpack)
