"""Numba extensions for the native backend: C-style arrays, and LLVM versions of the `primitives`."""

import operator
import sys
from collections.abc import Sequence
from typing import Any

from llvmlite import ir
from numba import types
from numba.core import cgutils
from numba.core.typing.templates import AbstractTemplate, AttributeTemplate, infer_global
from numba.extending import infer_getattr, intrinsic, lower_builtin, lower_getattr, models, register_model

from seatrial.checker.jit.primitives import WORDS_PER_LINE

INT, WORD, ADDRESS = ir.IntType(32), ir.IntType(64), ir.IntType(8).as_pointer()

RAW_ARRAY = ir.LiteralStructType([ADDRESS, WORD, WORD])
"""Data pointer, row count and row length."""


class RawArray(types.Type):
    """A C-style array of one or two dimensions, supporting only indexing, `len` and `shape`.

    Numba's own arrays compile more slowly, and their handling of negative indices costs more than the load
    itself. Signed items are read as int64.
    """

    def __init__(self, dtype: Any, ndim: int) -> None:
        self.dtype, self.ndim = dtype, ndim
        super().__init__(f"Table({dtype}, {ndim})")

    def item_type(self, index: Any) -> Any:
        """Return the type that indexing yields, or None if the index type is invalid."""
        indices: Any = index if isinstance(index, types.BaseTuple) else [index]
        if len(indices) > self.ndim or not all(isinstance(component, types.Integer) for component in indices):
            return None
        return widened(self.dtype) if len(indices) == self.ndim else RawArray(self.dtype, 1)


def widened(kind: Any) -> Any:
    """Map signed integer types to int64, and leave other types unchanged."""
    kind = types.unliteral(kind)
    return types.int64 if kind in types.signed_domain else kind


def make_array(builder: Any, address: Any, shape: Sequence[Any]) -> Any:
    """Emit code that builds a `RawArray` value from a data pointer and a shape, and return that value."""
    fields = builder.bitcast(address, ADDRESS), *shape, WORD(1)
    return cgutils.make_anonymous_struct(builder, fields[:3], RAW_ARRAY)


@register_model(RawArray)
class _ArrayModel(models.PrimitiveModel):
    def __init__(self, manager: Any, kind: Any) -> None:
        super().__init__(manager, kind, RAW_ARRAY)


@infer_global(operator.getitem)
class _GetItemTyping(AbstractTemplate):
    def generic(self, args: Any, _: Any) -> Any:
        item = args[0].item_type(args[1]) if isinstance(args[0], RawArray) else None
        return item and item(*args)


@infer_global(operator.setitem)
class _SetItemTyping(AbstractTemplate):
    def generic(self, args: Any, _: Any) -> Any:
        table, index, _ = args
        is_item = isinstance(table, RawArray) and table.item_type(index) == widened(table.dtype)
        return types.void(table, index, table.dtype) if is_item else None


@infer_global(len)
class _LengthTyping(AbstractTemplate):
    def generic(self, args: Any, _: Any) -> Any:
        return types.int64(*args) if isinstance(args[0], RawArray) else None


@infer_getattr
class _ShapeTyping(AttributeTemplate):
    key = RawArray

    def resolve_shape(self, table: RawArray) -> Any:
        return types.UniTuple(types.int64, table.ndim)


def _address(context: Any, builder: Any, signature: Any, values: Any) -> Any:
    """Emit the address of an item or a row. `values` starts with the array and the index."""
    (kind, index_type), (table, index) = signature.args[:2], values[:2]
    args = [(index, index_type)]
    if isinstance(index_type, types.BaseTuple):
        args = [*zip(cgutils.unpack_tuple(builder, index), signature.args[1], strict=True)]
    indices = [context.cast(builder, *component, types.int64) for component in args]
    if kind.ndim == 2:
        indices[0] = builder.mul(indices[0], builder.extract_value(table, 2), flags=["nsw"])
    pointer = builder.bitcast(builder.extract_value(table, 0), context.get_data_type(kind.dtype).as_pointer())
    for component in indices:
        pointer = builder.gep(pointer, [component], inbounds=True)
    return pointer


@lower_builtin(operator.getitem, RawArray, types.Any)
def _get(context: Any, builder: Any, signature: Any, values: Any) -> Any:
    pointer, dtype = _address(context, builder, signature, values), signature.args[0].dtype
    if isinstance(signature.return_type, RawArray):
        return make_array(builder, pointer, [builder.extract_value(values[0], 2)])
    return context.cast(builder, context.unpack_value(builder, dtype, pointer), dtype, signature.return_type)


@lower_builtin(operator.setitem, RawArray, types.Any, types.Any)
def _set(context: Any, builder: Any, signature: Any, values: Any) -> None:
    context.pack_value(builder, signature.args[2], values[2], _address(context, builder, signature, values))


@lower_builtin(len, RawArray)
def _length(context: Any, builder: Any, signature: Any, values: Any) -> Any:
    return builder.extract_value(values[0], 1)


@lower_getattr(RawArray, "shape")
def _shape(context: Any, builder: Any, kind: RawArray, table: Any) -> Any:
    return cgutils.pack_array(builder, [builder.extract_value(table, 1 + axis) for axis in range(kind.ndim)])


@intrinsic
def lowest_bit(typing: Any, bits: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
        return builder.cttz(values[0], cgutils.false_bit)

    return types.int64(types.uint64), generate


@intrinsic
def prefetch(typing: Any, array: Any, index: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> None:
        pointer = builder.bitcast(_address(context, builder, signature, values), ADDRESS)
        kind = ir.FunctionType(ir.VoidType(), [ADDRESS, INT, INT, INT])
        function = cgutils.get_or_insert_function(builder.module, kind, "llvm.prefetch.p0")
        builder.call(function, [pointer, INT(0), INT(3), INT(1)])  # read, all cache levels, data cache

    return types.void(array, types.int64), generate


@intrinsic
def equal_in_line(typing: Any, array: Any, index: Any, key: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
        line = ir.VectorType(WORD, WORDS_PER_LINE)
        pointer = builder.bitcast(_address(context, builder, signature, values), line.as_pointer())
        first = builder.insert_element(line(None), values[2], INT(0))
        keys = builder.shuffle_vector(first, first, ir.VectorType(INT, WORDS_PER_LINE)(None))
        equal = builder.icmp_unsigned("==", builder.load(pointer, align=8), keys)
        bits = builder.bitcast(equal, ir.IntType(WORDS_PER_LINE))
        return builder.zext(bits if sys.byteorder == "little" else builder.bitreverse(bits), WORD)

    return types.uint64(array, types.int64, types.uint64), generate


@intrinsic
def flat(typing: Any, table: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
        pointer, *shape = cgutils.unpack_tuple(builder, values[0], 3)
        return make_array(builder, pointer, [builder.mul(*shape)])

    return RawArray(table.dtype, 1)(table), generate


@intrinsic
def scratch(typing: Any, length: Any, kind: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
        pointer = builder.alloca(context.get_data_type(kind.instance_type), size=values[0])
        return make_array(builder, pointer, values[:1])

    return RawArray(kind.instance_type, 1)(types.int64, kind), generate
