"""Read bytecode, and describe it in terms that are the same in every Python version.

Only this module, `support.bindings` and the users of `runtime.assembly` know opcodes. To support a new
Python, add its opcodes to `Op`. Until then they are `Op.UNKNOWN`, and such code gets no proof of purity.
"""

import dis
import sys
from collections.abc import Iterator, Sequence
from enum import Enum
from functools import lru_cache
from inspect import CO_GENERATOR
from itertools import pairwise
from types import CodeType, FrameType
from typing import Any

from seatrial.objects.inspection.origin import original_code

CONSTRUCTORS = frozenset({"__init__", "__post_init__", "__attrs_post_init__", "__new__"})
COMPREHENSIONS = frozenset({"<genexpr>", "<listcomp>", "<setcomp>"})

LOOP_SLOTS = 2 if sys.version_info >= (3, 15) else 1
"""How many values a loop keeps on the stack. Since Python 3.15, an index follows the iterator."""


class Op(Enum):
    """What an instruction does. The value lists the opcodes that do so in any supported version."""

    CONSTANT = "LOAD_COMMON_CONSTANT LOAD_CONST LOAD_SMALL_INT"
    GLOBAL = "LOAD_GLOBAL LOAD_NAME"
    CELL = "LOAD_DEREF"
    ATTRIBUTE = "LOAD_ATTR LOAD_METHOD"
    SUPER_ATTRIBUTE = "LOAD_SUPER_ATTR"

    STORE_GLOBAL = "STORE_GLOBAL"
    STORE_CELL = "STORE_DEREF"
    STORE_ATTRIBUTE = "STORE_ATTR"
    CHANGE_ITEM = "DELETE_SUBSCR STORE_SUBSCR"
    DELETE_GLOBAL = "DELETE_GLOBAL"
    DELETE_CELL = "DELETE_DEREF"
    DELETE_ATTRIBUTE = "DELETE_ATTR"

    PREPARE_CALL = "PRECALL"
    CALL = "CALL CALL_FUNCTION_EX CALL_KW"
    RETURN = "RETURN_CONST RETURN_VALUE"
    RAISE = "RAISE_VARARGS"
    CATCH = "PUSH_EXC_INFO"
    IMPORT = "IMPORT_NAME"
    DEFINE_CLASS = "LOAD_BUILD_CLASS"
    MATCH_CLASS = "MATCH_CLASS"

    COMPARE = "COMPARE_OP"
    CONTAINS = "CONTAINS_OP"
    IS = "IS_OP"
    NOT = "UNARY_NOT"
    OPERATOR = "BINARY_OP"
    FORMAT = "BUILD_STRING FORMAT_SIMPLE FORMAT_VALUE FORMAT_WITH_SPEC"
    MAKE_SET = "BUILD_SET"
    EXTEND_SET = "SET_UPDATE"

    JUMP = "JUMP_BACKWARD JUMP_BACKWARD_NO_INTERRUPT JUMP_FORWARD"
    JUMP_IF_TRUE = "JUMP_IF_TRUE_OR_POP POP_JUMP_BACKWARD_IF_TRUE POP_JUMP_FORWARD_IF_TRUE POP_JUMP_IF_TRUE"
    BRANCH = """
        FOR_ITER JUMP_IF_FALSE_OR_POP POP_JUMP_BACKWARD_IF_FALSE POP_JUMP_BACKWARD_IF_NONE
        POP_JUMP_BACKWARD_IF_NOT_NONE POP_JUMP_FORWARD_IF_FALSE POP_JUMP_FORWARD_IF_NONE
        POP_JUMP_FORWARD_IF_NOT_NONE POP_JUMP_IF_FALSE POP_JUMP_IF_NONE POP_JUMP_IF_NOT_NONE SEND
    """

    COPY = "COPY"
    SWAP = "SWAP"
    DISCARD = "POP_TOP"
    NOTHING = "CACHE NOP NOT_TAKEN RESUME TO_BOOL"
    """Affects neither control flow nor what a value means."""

    OTHER = """
        ASYNC_GEN_WRAP BEFORE_ASYNC_WITH BEFORE_WITH BINARY_SLICE BINARY_SUBSCR BUILD_CONST_KEY_MAP
        BUILD_INTERPOLATION BUILD_LIST BUILD_MAP BUILD_SLICE BUILD_TEMPLATE BUILD_TUPLE CALL_INTRINSIC_1
        CALL_INTRINSIC_2 CHECK_EG_MATCH CHECK_EXC_MATCH CLEANUP_THROW CONVERT_VALUE COPY_FREE_VARS DELETE_FAST
        DICT_MERGE DICT_UPDATE END_ASYNC_FOR END_FOR END_SEND GET_AITER GET_ANEXT GET_AWAITABLE GET_ITER
        GET_LEN GET_YIELD_FROM_ITER KW_NAMES LIST_APPEND LIST_EXTEND LIST_TO_TUPLE LOAD_ASSERTION_ERROR
        LOAD_CLOSURE LOAD_FAST LOAD_FAST_AND_CLEAR LOAD_FAST_BORROW LOAD_FAST_BORROW_LOAD_FAST_BORROW
        LOAD_FAST_CHECK LOAD_FAST_LOAD_FAST LOAD_SPECIAL MAKE_CELL MAKE_FUNCTION MAP_ADD MATCH_KEYS
        MATCH_MAPPING MATCH_SEQUENCE POP_EXCEPT POP_ITER PREP_RERAISE_STAR PUSH_NULL RERAISE
        RETURN_GENERATOR SET_ADD SET_FUNCTION_ATTRIBUTE STORE_FAST STORE_FAST_LOAD_FAST STORE_FAST_STORE_FAST
        STORE_SLICE UNARY_INVERT UNARY_NEGATIVE UNARY_POSITIVE UNPACK_EX UNPACK_SEQUENCE WITH_EXCEPT_START
        YIELD_VALUE
    """
    """Uses only local variables and the stack. `seatrial.objects.guard.proof` relies on that."""

    UNKNOWN = ""
    """Any other opcode, including those that only modules and class bodies have."""


ATTRIBUTE_LOADS = (Op.ATTRIBUTE, Op.SUPER_ATTRIBUTE)
JUMPS = (Op.JUMP, Op.JUMP_IF_TRUE, Op.BRANCH)

_KINDS = {name: kind for kind in Op for name in kind.value.split()}

_BUILDERS = frozenset({
    "BUILD_CONST_KEY_MAP", "BUILD_LIST", "BUILD_MAP", "BUILD_SET", "<dictcomp>", "<listcomp>", "<setcomp>",
})  # fmt: skip

_LOOP_STARTS = bytes([dis.opmap["GET_ITER"]]), bytes([dis.opmap["CALL"], 0])
"""The instructions that start a loop. From Python 3.15, calling a generator expression does."""


class Instruction:
    """One instruction.

    Attributes:
        value: The name, constant or comparison that it refers to; for a jump, the offset of the target.
        loaded: The variable or attribute that it loads, or an empty string.
        span: The first and last line and column of its source.
        opname: The name of its opcode, which depends on the Python version. Only this module may use it.
        symbol: The text of its operand, such as the ``+`` of an `Op.OPERATOR`.
    """

    __slots__ = ("_raw", "is_jump_target", "kind", "loaded", "offset", "opname", "span", "symbol", "value")

    def __init__(self, raw: dis.Instruction) -> None:
        self._raw, self.kind = raw, _KINDS.get(raw.opname, Op.UNKNOWN)
        self.opname = raw.opname
        self.symbol = raw.argrepr
        self.value: Any = raw.argval
        self.offset, self.is_jump_target = raw.offset, raw.is_jump_target
        self.span = raw.positions or dis.Positions()
        self.loaded = ""
        if "LOAD_" in raw.opname and self.kind is not Op.CONSTANT:
            name = raw.argval[-1] if isinstance(raw.argval, tuple) else raw.argval  # 3.13 fuses two loads
            self.loaded = name if isinstance(name, str) else ""

    @property
    def start(self) -> object:
        """Where its source begins. In ``a.b(c)`` and ``a[b] += c``, the operations begin where `a` does."""
        return self if self.span.col_offset is None else (self.span.lineno, self.span.col_offset)

    @property
    def builds_container(self) -> bool:
        """Whether it begins a display or a comprehension of a list, a set or a dict."""
        name = self.value.co_name if isinstance(self.value, CodeType) else self.opname
        return name in _BUILDERS

    @property
    def is_subscript(self) -> bool:
        """Whether it reads an item."""
        return self.opname == "BINARY_SUBSCR" or (self.kind is Op.OPERATOR and self.symbol == "[]")

    @property
    def imports_name(self) -> bool:
        """Whether it takes a name from the module that the last `Op.IMPORT` has loaded."""
        return self.opname == "IMPORT_FROM"

    @property
    def stored(self) -> str:
        """The variable or attribute to which it assigns the top of the stack, or an empty string."""
        name = self.value[0] if self.opname.startswith("STORE_FAST_") else self.value  # 3.13 fuses two
        return name if self.family == "store" and isinstance(name, str) else ""

    @property
    def is_loop(self) -> bool:
        """Whether it takes the next item of a loop. Its `value` is the offset of the loop's end."""
        return self.opname == "FOR_ITER"

    @property
    def ends_loop(self) -> bool:
        """Whether it cleans up after a loop, which Python does from 3.12."""
        return self.opname in {"END_FOR", "POP_ITER"}

    @property
    def ends_block(self) -> bool:
        """Whether control never falls through to the next instruction, as after a jump or a return."""
        return self.kind in {Op.JUMP, Op.RAISE, Op.RETURN} or self.opname == "RERAISE"

    @property
    def suspends(self) -> bool:
        return self.opname == "YIELD_VALUE"

    @property
    def changes_operand(self) -> bool:
        """Whether it is an operator such as ``+=``, or assigns a slice."""
        return self.opname == "STORE_SLICE" or (self.kind is Op.OPERATOR and self.symbol.endswith("="))

    @property
    def variables_stored(self) -> tuple[str, ...]:
        """The local variables that it assigns. Python 3.13 fuses a store with the next store or load."""
        if self.opname == "STORE_FAST_STORE_FAST":
            return tuple(self.value)
        return (self.stored,) if self.opname.startswith(("STORE_FAST", "STORE_DEREF")) else ()

    @property
    def variables_loaded(self) -> tuple[str, ...]:
        """The local variables that it reads or deletes."""
        if self.opname.startswith(("LOAD_FAST", "LOAD_DEREF", "LOAD_CLOSURE", "DELETE_FAST", "DELETE_DEREF")):
            return self.value if isinstance(self.value, tuple) else (self.value,)
        return (self.loaded,) if self.opname == "STORE_FAST_LOAD_FAST" else ()

    @property
    def extends_ordered_result(self) -> bool:
        """Whether it adds an item to a list or dict comprehension. `value` is the result's stack depth."""
        return self.opname in {"LIST_APPEND", "MAP_ADD"} and self.value > 1

    @property
    def unpacks_into_result(self) -> bool:
        """Whether it adds several items to a comprehension, as in ``[*a for a in b]`` of Python 3.15."""
        return self.opname in {"DICT_UPDATE", "LIST_EXTEND", "SET_UPDATE"} and self.value > 1

    @property
    def family(self) -> str:
        """The first word of its opcode in lower case, such as ``"load"``, ``"call"`` or ``"build"``."""
        return self.opname.partition("_")[0].lower()

    @property
    def is_called(self) -> bool:
        """Whether an `Op.GLOBAL` loads the function of a call."""
        return "NULL" in self.symbol

    @property
    def loads_method(self) -> bool:
        """Whether an `Op.ATTRIBUTE` loads the function of a call."""
        return self.kind is Op.ATTRIBUTE and self.stack_effect == 1

    @property
    def loads_builtin(self) -> bool:
        """Whether it loads a built-in by itself, as Python 3.14 does to test what ``all`` refers to."""
        return self.opname == "LOAD_COMMON_CONSTANT"

    @property
    def is_assertion(self) -> bool:
        """Whether it belongs to an assert statement, also after pytest has rewritten that."""
        return "ASSERTION" in self.opname or "AssertionError" in self.symbol

    @property
    def jumps_if_false(self) -> bool:
        return self.opname.endswith("IF_FALSE")

    def goes_on_if_true(self, following: "Instruction") -> bool:
        """Return whether it skips a block, such as the failure of an assertion, if a value is true.

        From Python 3.12, a jump to the head of a loop is the opposite jump over an unconditional one.
        """
        return self.jumps_if_false if following.kind is Op.JUMP else self.opname.endswith("IF_TRUE")

    @property
    def stack_effect(self) -> int:
        """How many values it adds to the stack if it does not jump."""
        return dis.stack_effect(self._raw.opcode, self._raw.arg, jump=False)


def instructions_of(code: CodeType) -> list[Instruction]:
    """Return the instructions of a function as the user wrote it, without those of nested functions."""
    code = original_code(code)
    return [*_instructions_of(code, id(code))]


@lru_cache(1024)
def _instructions_of(code: CodeType, _identity: int) -> list[Instruction]:
    """Return the instructions of a code object, with a cache.

    `_identity` is its id, which is part of the cache key because code objects of different files can be
    equal.
    """
    found, is_target = [], False
    for raw in dis.get_instructions(code):
        if raw.opname == "RETURN_CONST":  # only 3.12 and 3.13 fuse these two
            parts = ("LOAD_CONST", raw.arg, raw.argval), ("RETURN_VALUE", None, None)
            found += [
                Instruction(raw._replace(opname=name, opcode=dis.opmap[name], arg=arg, argval=value))
                for name, arg, value in parts
            ]
        elif raw.opname != "EXTENDED_ARG":
            found.append(Instruction(raw))
            found[-1].is_jump_target |= is_target
        is_target = raw.opname == "EXTENDED_ARG" and (is_target or raw.is_jump_target)
    return found


def nested_code(code: CodeType) -> Iterator[CodeType]:
    """Yield a code object and all code objects nested in it, each without instrumentation."""
    code = original_code(code)
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from nested_code(constant)


def all_instructions(code: CodeType) -> list[Instruction]:
    """Return the instructions of a function and of those nested in it."""
    return [op for part in nested_code(code) for op in instructions_of(part)]


def results_of(code: CodeType) -> list[Instruction]:
    """Return the instruction before each return of a function, which computes the returned value."""
    return [op for op, following in pairwise(instructions_of(code)) if following.kind is Op.RETURN]


def ends_with_or(ops: Sequence[Instruction]) -> bool:
    """Return whether instructions end with the jump of an ``or``, so that its right operand follows."""
    names = [op.opname for op in ops[-2:]]
    return names[-1:] == ["JUMP_IF_TRUE_OR_POP"] or names == ["POP_JUMP_IF_TRUE", "POP_TOP"]


def called_globals(ops: Sequence[Instruction]) -> Iterator[str]:
    """Yield the name of each global variable that is called."""
    for index, op in enumerate(ops):
        # Python 3.14 compiles any(<generator>) twice, and first tests whether `any` is the built-in.
        is_tested = [other.opname for other in ops[index + 1 : index + 3]] == ["COPY", "LOAD_COMMON_CONSTANT"]
        if op.kind is Op.GLOBAL and (op.is_called or is_tested):
            yield op.value


def is_starting_loop(frame: FrameType) -> bool:
    """Return whether a frame's current instruction gets the iterator of a loop."""
    return frame.f_code.co_code.startswith(_LOOP_STARTS, frame.f_lasti)


_PUSHES = ("LOAD_CONST", "LOAD_DEREF", "LOAD_FAST", "LOAD_GLOBAL", "LOAD_SMALL_INT", "PUSH_NULL")
_OPERATIONS = frozenset({
    "BINARY_OP", "BINARY_SUBSCR", "BUILD_TUPLE", "CALL", "LOAD_ATTR", "LOAD_METHOD", "PRECALL",
    "UNARY_NEGATIVE",
})  # fmt: skip
"""Opcodes that replace their operands by one result or, in loading a method, one operand by two."""

_uses: dict[tuple[int, int, str], tuple[frozenset[str] | None, CodeType]] = {}
"""The results of `strings_compared_with`. Each keeps alive the code whose id is in its key."""


def strings_compared_with(frame: FrameType, name: str) -> frozenset[str] | None:
    """Return the string literals with which a frame is about to compare the attribute `name` that it reads.

    For ``p.at in ("a", "b")`` these are "a" and "b". The result is None if the value has any other use.
    """
    code = frame.f_code
    if (entry := _uses.get(key := (id(code), frame.f_lasti, name))) is None:
        if len(_uses) >= 1 << 14:
            _uses.clear()
        raw = next((raw for raw in dis.get_instructions(code) if raw.offset == frame.f_lasti), None)
        # The code may be instrumented, so find the instruction in the original by its source.
        span = raw.positions if raw and raw.opname == "LOAD_ATTR" and raw.argval == name else None
        ops = instructions_of(code)
        uses = {
            _compared(ops[index + 1].value, ops[index + 2]) if ops[index + 1].kind is Op.CONSTANT else None
            for index, op in enumerate(ops)
            if op.kind is Op.ATTRIBUTE and op.value == name and op.span == span and not op.stack_effect
        }
        entry = _uses[key] = uses.pop() if len(uses) == 1 else None, code
    return entry[0]


def _compared(constant: Any, op: Instruction) -> frozenset[str] | None:
    """Return the strings that `op` compares its left operand with, given its constant right operand.

    The result is None unless `op` is ``==``, ``!=``, ``in`` or ``not in``, and the constant has only strings.
    """
    if op.kind is Op.COMPARE and op.value in {"==", "!="}:
        constant = (constant,)
    elif op.kind is not Op.CONTAINS or type(constant) not in {tuple, frozenset}:
        return None
    return frozenset(constant) if all(type(item) is str for item in constant) else None


def is_subscripted(ops: Sequence[Instruction], load: int) -> bool:
    """Return whether the value that the instruction at index `load` pushes is only used as in ``a[b]``."""
    above = 0
    for index, op in enumerate(ops[load + 1 :], load + 1):
        if above == 1 and (
            op.kind is Op.CHANGE_ITEM or op.is_subscript or _is_augmented(ops[index : index + 3])
        ):
            return True
        name, after = op.opname, above + op.stack_effect
        if not (name.startswith(_PUSHES) or (name in _OPERATIONS and min(above, after) > 0)):
            break
        above = after
    return False


def _is_augmented(ops: Sequence[Instruction]) -> bool:
    """Return whether three instructions are the two copies and the item read that begin ``a[b] += c``."""
    return all(op.kind is Op.COPY and op.value == 2 for op in ops[:2]) and ops[-1].is_subscript


def _super_attributes(ops: Sequence[Instruction]) -> Iterator[str]:
    """Yield the name in each ``super(...).name``."""
    for index, op in enumerate(ops):
        if op.kind is Op.SUPER_ATTRIBUTE:
            yield op.value
        elif op.kind is Op.GLOBAL and op.value == "super" and op.is_called:
            depth = 0
            for part, following in pairwise(ops[index:]):
                depth += part.stack_effect
                if depth == 1 and following.kind is Op.ATTRIBUTE:
                    yield following.value
                if depth == 1 or following.kind in JUMPS:
                    break


class Facts:
    """A summary of the names and operations that a code object uses, including its nested functions."""

    def __init__(self, code: CodeType) -> None:
        self.kinds: set[Op] = set()
        self.globals: set[str] = set()
        """The global and built-in variables that it reads."""
        self.attributes: set[str] = set()
        """The attributes that it reads, assigns or deletes."""
        self.names: set[str] = set()
        """All global variables, attributes and modules that it names."""
        self.imports: set[str] = set()
        self.qualified_reads: set[str] = set()
        """Attributes read from a global or enclosing variable, such as ``Server.LIMIT``."""
        self.stored_attributes: set[str] = set()
        self.reassigned_attributes: set[str] = set()
        """The `stored_attributes` except those that a constructor sets on its own object."""
        self.stored_cells: set[str] = set()
        self.compared: set[str] = set()
        """The names in the operands of ``is``."""
        self.compares_identity = False
        """Whether the right operand of some ``is`` is neither a constant nor one of `identity_operands`."""
        self.identity_operands: set[tuple[str, ...]] = set()
        """The global variables, with at most one attribute, that are the right side of ``is``."""
        self.has_set_literal = False
        self.has_inlined_comprehension = any(
            op.opname == "LOAD_FAST_AND_CLEAR" for op in instructions_of(code)
        )
        """Whether it has a comprehension without a frame of its own, as all have from Python 3.12."""
        self.exposes_super = False
        """Whether it may use ``super`` for more than a member of a base class, as in ``vars(super())``."""
        self.generators: list[CodeType] = []
        for part in nested_code(code):
            self._read(part)

    def _read(self, code: CodeType) -> None:  # noqa: C901  # one case per kind
        if code.co_flags & CO_GENERATOR and code.co_name != "<genexpr>":
            self.generators.append(code)
        self.names.update(code.co_names)
        ops = instructions_of(code)
        self.kinds.update(op.kind for op in ops)
        self.imports.update(op.value for op in ops if op.kind is Op.IMPORT)
        self.has_set_literal |= any(op.kind is Op.MAKE_SET or type(op.value) is frozenset for op in ops)
        members = [name for name in _super_attributes(ops) if name != "is_stopped"]  # a slot of the instance
        self.exposes_super |= sum(op.value == "super" for op in ops) > len(members)
        for index, op in enumerate(ops):
            previous = ops[index - 1]
            if op.kind is Op.GLOBAL:
                self.globals.add(op.value)
            elif op.kind in ATTRIBUTE_LOADS:
                self.attributes.add(op.value)
                if op.opname == "LOAD_ATTR" and previous.kind in {Op.GLOBAL, Op.CELL}:
                    self.qualified_reads.add(f"{previous.value}.{op.value}")
            elif op.kind in {Op.STORE_ATTRIBUTE, Op.DELETE_ATTRIBUTE}:
                self.attributes.add(op.value)
                self.stored_attributes.add(op.value)
                if code.co_name not in CONSTRUCTORS or previous.loaded not in {"self", *code.co_varnames[:1]}:
                    self.reassigned_attributes.add(op.value)
            elif op.kind in {Op.STORE_CELL, Op.DELETE_CELL}:
                self.stored_cells.add(op.value)
            elif op.kind is Op.MATCH_CLASS:  # a pattern names attributes in a constant
                self.attributes.update(
                    str(name) for names in code.co_consts if type(names) is tuple for name in names
                )
            elif op.kind is Op.IS:
                self._read_identity(ops[max(index - 2, 0) : index + 1])
                if previous.kind is not Op.CONSTANT:
                    self.compared.update(str(operand.value) for operand in ops[max(index - 3, 0) : index])

    def _read_identity(self, ops: Sequence[Instruction]) -> None:
        """Record the right operand of an ``is``, given the instructions that end with that operator."""
        first = -3 if ops[-2].kind is Op.ATTRIBUTE else -2
        if any(op.is_jump_target for op in ops[first + 1 :]):
            self.compares_identity = True
        elif ops[first].kind is Op.GLOBAL:
            self.identity_operands.add(tuple([op.value for op in ops[first:-1]]))
        else:
            self.compares_identity |= ops[-2].kind is not Op.CONSTANT


def facts_of(code: CodeType) -> Facts:
    """Return a summary of the names and operations that some code uses. It is cached, so do not change it."""
    return _facts_of(code, id(code))


@lru_cache(4096)
def _facts_of(code: CodeType, _identity: int) -> Facts:
    return Facts(code)
