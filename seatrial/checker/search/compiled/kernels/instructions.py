"""What numba is taught for kernels: plain arrays, and the functions of `processor`, by the same names."""

import operator
import sys
from collections.abc import Sequence
from typing import Any

from llvmlite import ir
from numba import types
from numba.core import cgutils
from numba.core.typing.templates import AbstractTemplate, AttributeTemplate, infer_global
from numba.extending import infer_getattr, intrinsic, lower_builtin, lower_getattr, models, register_model

from seatrial.checker.search.compiled.kernels.processor import LINE

INT, WORD, ADDRESS = ir.IntType(32), ir.IntType(64), ir.IntType(8).as_pointer()

TABLE = ir.LiteralStructType([ADDRESS, WORD, WORD])
"""Where the items are, how many rows there are, and how many items in each."""


class Table(types.Type):
    """An array of one or two dimensions as in C: it has items, rows, `len` and `shape`, and nothing else.

    With numba's own arrays an index may be negative, which costs more than to read the item, and each use
    of one takes longer to compile. Items with a sign are read as int64.
    """

    def __init__(self, dtype: Any, ndim: int) -> None:
        self.dtype, self.ndim = dtype, ndim
        super().__init__(f"Table({dtype}, {ndim})")

    def at(self, index: Any) -> Any:
        """Return the type of what is at an index of some type; None if it is no index."""
        indices: Any = index if isinstance(index, types.BaseTuple) else [index]
        if len(indices) > self.ndim or not all(isinstance(one, types.Integer) for one in indices):
            return None
        return widened(self.dtype) if len(indices) == self.ndim else Table(self.dtype, 1)


def widened(kind: Any) -> Any:
    """Return int64 for each type of integers with a sign, and any other type as it is."""
    kind = types.unliteral(kind)
    return types.int64 if kind in types.signed_domain else kind


def table_at(builder: Any, address: Any, shape: Sequence[Any]) -> Any:
    """Generate a table of the items at an address."""
    fields = builder.bitcast(address, ADDRESS), *shape, WORD(1)
    return cgutils.make_anonymous_struct(builder, fields[:3], TABLE)


@register_model(Table)
class _Model(models.PrimitiveModel):
    def __init__(self, manager: Any, kind: Any) -> None:
        super().__init__(manager, kind, TABLE)


@infer_global(operator.getitem)
class _KindOfGet(AbstractTemplate):
    def generic(self, given: Any, _: Any) -> Any:
        item = given[0].at(given[1]) if isinstance(given[0], Table) else None
        return item and item(*given)


@infer_global(operator.setitem)
class _KindOfSet(AbstractTemplate):
    def generic(self, given: Any, _: Any) -> Any:
        table, index, _ = given
        is_item = isinstance(table, Table) and table.at(index) == widened(table.dtype)
        return types.void(table, index, table.dtype) if is_item else None


@infer_global(len)
class _KindOfLength(AbstractTemplate):
    def generic(self, given: Any, _: Any) -> Any:
        return types.int64(*given) if isinstance(given[0], Table) else None


@infer_getattr
class _KindOfShape(AttributeTemplate):
    key = Table

    def resolve_shape(self, table: Table) -> Any:
        return types.UniTuple(types.int64, table.ndim)


def _address(context: Any, builder: Any, signature: Any, values: Any) -> Any:
    """Generate the address of an item or a row; the first two values are the table and the index."""
    (kind, of_index), (table, index) = signature.args[:2], values[:2]
    given = [(index, of_index)]
    if isinstance(of_index, types.BaseTuple):
        given = [*zip(cgutils.unpack_tuple(builder, index), signature.args[1], strict=True)]
    indices = [context.cast(builder, *one, types.int64) for one in given]
    if kind.ndim == 2:
        indices[0] = builder.mul(indices[0], builder.extract_value(table, 2), flags=["nsw"])
    there = builder.bitcast(builder.extract_value(table, 0), context.get_data_type(kind.dtype).as_pointer())
    for one in indices:
        there = builder.gep(there, [one], inbounds=True)
    return there


@lower_builtin(operator.getitem, Table, types.Any)
def _get(context: Any, builder: Any, signature: Any, values: Any) -> Any:
    there, dtype = _address(context, builder, signature, values), signature.args[0].dtype
    if isinstance(signature.return_type, Table):
        return table_at(builder, there, [builder.extract_value(values[0], 2)])
    return context.cast(builder, context.unpack_value(builder, dtype, there), dtype, signature.return_type)


@lower_builtin(operator.setitem, Table, types.Any, types.Any)
def _set(context: Any, builder: Any, signature: Any, values: Any) -> None:
    context.pack_value(builder, signature.args[2], values[2], _address(context, builder, signature, values))


@lower_builtin(len, Table)
def _length(context: Any, builder: Any, signature: Any, values: Any) -> Any:
    return builder.extract_value(values[0], 1)


@lower_getattr(Table, "shape")
def _shape(context: Any, builder: Any, kind: Table, table: Any) -> Any:
    return cgutils.pack_array(builder, [builder.extract_value(table, 1 + axis) for axis in range(kind.ndim)])


@intrinsic
def lowest_bit(typing: Any, bits: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
        return builder.cttz(values[0], cgutils.false_bit)

    return types.int64(types.uint64), generate


@intrinsic
def prefetch(typing: Any, array: Any, place: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> None:
        there = builder.bitcast(_address(context, builder, signature, values), ADDRESS)
        kind = ir.FunctionType(ir.VoidType(), [ADDRESS, INT, INT, INT])
        function = cgutils.get_or_insert_function(builder.module, kind, "llvm.prefetch.p0")
        builder.call(function, [there, INT(0), INT(3), INT(1)])

    return types.void(array, types.int64), generate


@intrinsic
def equal_in_line(typing: Any, array: Any, place: Any, key: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
        line = ir.VectorType(WORD, LINE)
        there = builder.bitcast(_address(context, builder, signature, values), line.as_pointer())
        first = builder.insert_element(line(None), values[2], INT(0))
        keys = builder.shuffle_vector(first, first, ir.VectorType(INT, LINE)(None))
        equal = builder.icmp_unsigned("==", builder.load(there, align=8), keys)
        bits = builder.bitcast(equal, ir.IntType(LINE))
        return builder.zext(bits if sys.byteorder == "little" else builder.bitreverse(bits), WORD)

    return types.uint64(array, types.int64, types.uint64), generate


@intrinsic
def flat(typing: Any, table: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
        there, *shape = cgutils.unpack_tuple(builder, values[0], 3)
        return table_at(builder, there, [builder.mul(*shape)])

    return Table(table.dtype, 1)(table), generate


@intrinsic
def scratch(typing: Any, length: Any, kind: Any) -> Any:
    def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
        there = builder.alloca(context.get_data_type(kind.instance_type), size=values[0])
        return table_at(builder, there, values[:1])

    return Table(kind.instance_type, 1)(types.int64, kind), generate
