"""Rewrite a model's bytecode to intercept its sets, its C functions and the exceptions it catches.

After each instruction that loads or computes a value, the new code does the equivalent of::

    if type(value) in _ADAPTERS:
        value = _ADAPTERS[type(value)](value)

Line numbers are kept, and no source is needed. The original code is restored when the check ends.
"""

import builtins
import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping
from collections.abc import Set as AbstractSet
from functools import partial
from itertools import chain, starmap
from operator import call
from types import BuiltinFunctionType, CodeType, FunctionType
from typing import Any
from weakref import WeakSet

from bytecode import Instr, Label
from bytecode.instr import CellVar

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.bytecode import Body
from seatrial.objects.inspection.instructions import LOOP_SLOTS, instructions_of
from seatrial.objects.inspection.origin import ORIGINALS, is_user_class, is_user_code, original_code
from seatrial.objects.runtime.assembly import (
    IS_311,
    assemble,
    call_on_stack,
    disassemble,
    load_constant,
    pass_through,
)
from seatrial.objects.runtime.attempt import running_attempt, skipping
from seatrial.objects.runtime.checks import has_only_hooks, with_hooks
from seatrial.objects.runtime.comprehensions import SimpleLoop, note_key, simple_loops
from seatrial.objects.runtime.purity import guard_impure
from seatrial.objects.runtime.sets import (
    ITEM_MUTATORS,
    MUTATORS,
    FrozenSetMirror,
    FrozenStateSet,
    SetIterator,
    SetMirror,
    StandIn,
    StateSet,
    loop_source,
    mirror,
    original,
)
from seatrial.objects.runtime.shortcuts import (
    READING_METHODS,
    REDUCERS,
    add_member,
    for_generators,
    for_sets,
    inert_classes,
    is_simple_generator,
    may_have_effects,
    note_callee,
    note_effect,
    note_item,
    note_operand,
    note_receiver,
    note_source,
)
from seatrial.objects.runtime.watchdog import Interrupted
from seatrial.support.cleanup import on_finish

Cells = tuple[str, ...]
"""The local variables of a function that its nested functions use."""

MAX_SWALLOWED = 100
"""After this many handlers have caught a ModelError, handlers are skipped. That ends a retry loop."""

_PRODUCERS = {
    "LOAD_FAST", "LOAD_FAST_CHECK", "LOAD_FAST_BORROW", "LOAD_DEREF", "LOAD_GLOBAL", "LOAD_ATTR",
    "CALL", "CALL_KW", "CALL_FUNCTION_EX", "BINARY_OP", "BINARY_SUBSCR", "BUILD_SET",
}  # fmt: skip
_TESTS = ("COMPARE_OP", "CONTAINS_OP")
_PLAIN_LOADS = {"LOAD_CONST", "LOAD_DEREF", "LOAD_FAST", "LOAD_FAST_BORROW", "LOAD_SMALL_INT"}
_UNAFFECTED_CONSUMERS = (
    "POP_",
    "STORE_FAST",
    "STORE_ATTR",
    *_TESTS,
    "BINARY_SUBSCR",
    "STORE_SUBSCR",
    "TO_BOOL",
    "UNARY_NOT",
    "UNPACK_",  # it adapts its own operand, which may come from a loop or from another unpacking
)
"""Prefixes of the instructions whose operand needs no adapter."""
_ATTRIBUTE_LOADS = {"LOAD_ATTR", "LOAD_METHOD"}
_CLOSURE_SETUP = ("LOAD_CLOSURE", "LOAD_FAST", "BUILD_TUPLE", "POP_TOP", "NOT_TAKEN")
_FUSED = {
    "LOAD_FAST_LOAD_FAST": ("LOAD_FAST", "LOAD_FAST"),
    "LOAD_FAST_BORROW_LOAD_FAST_BORROW": ("LOAD_FAST", "LOAD_FAST"),
    "STORE_FAST_LOAD_FAST": ("STORE_FAST", "LOAD_FAST"),
}
_REFUSALS = (AttributeError, IndexError, RuntimeError, TypeError, ValueError)
_LOOP_ENDS = {"END_FOR", "POP_ITER", "POP_TOP"}
_AFTER_SOURCE = {"PRECALL", "CALL", "RETURN_GENERATOR"}
"""What follows a generator expression's first ``GET_ITER``, which is in its own code since Python 3.15."""
_SET_ATTRIBUTES = {*dir(set), "__name__", "__qualname__"}
_PURE_BUILTINS = vars(builtins).keys() - {"hash", "id", "input", "open"}
_LOOKAHEAD = 15
"""How many of the following instructions `_translate` may inspect."""
_CALL_HAS_KEYWORDS = sys.version_info >= (3, 14)
"""Whether a call with ``*`` always has a slot for keywords on the stack, above the other arguments."""
_NULL_IS_ON_TOP = sys.version_info >= (3, 13)
_JUMPS_NEED_BOOLS = sys.version_info >= (3, 13)
_JUMP_IF_FALSE = "POP_JUMP_FORWARD_IF_FALSE" if IS_311 else "POP_JUMP_IF_FALSE"

_rewritten: dict[int, CodeType] = {}
"""The inverse of `ORIGINALS`. Each keeps alive the objects whose ids are the keys of the other."""

_functions: WeakSet[FunctionType] = WeakSet()
_added_methods: list[tuple[type, str]] = []


def instrument(function: FunctionType) -> None:
    """Replace the code of a function with its instrumented version, until the check ends."""
    watch_checks(function)
    function.__code__ = instrument_code(function.__code__, function.__globals__)
    _functions.add(function)


def watch_checks(function: FunctionType) -> bool:
    """Add the hooks of `checks` to a function until the check ends. Return whether it is rewritten now."""
    if id(function.__code__) not in ORIGINALS and is_user_code(function.__code__, function.__globals__):
        function.__code__ = with_hooks(Body(function.__code__, function, ()))
        _functions.add(function)
    return id(function.__code__) in ORIGINALS


def instrument_class(cls: type) -> None:
    """Patch a subclass of set or frozenset, so that the checker controls its iteration order and ``pop``."""
    if issubclass(cls, set | frozenset):
        for name in ("__iter__", "pop"):
            if getattr(getattr(cls, name, None), "__objclass__", None) in {set, frozenset}:
                setattr(cls, name, getattr(StateSet, name))
                _added_methods.append((cls, name))


def _restore() -> None:
    for function in _functions:
        function.__code__ = original_code(function.__code__)
    _functions.clear()
    while _added_methods:
        delattr(*_added_methods.pop())


on_finish(_restore)


def _adapt_defaultdict(value: defaultdict[Any, Any]) -> Any:
    """Return a `defaultdict` that the model has loaded, after allowing for the side effects of a lookup.

    Inside a loop that tries only one order of a set, the run is marked to be repeated in all. An impure
    default factory, such as `time.time`, raises ModelError.
    """
    if attempt := running_attempt():
        if attempt.skipped_choices:  # a lookup may insert a key
            attempt.abandon_shortcuts()
        if (factory := guard_impure(value.default_factory)) is not value.default_factory:
            factory()
    return value


_ADAPTERS: dict[type, Callable[[Any], Any]] = {
    set: mirror,
    frozenset: mirror,
    SetMirror: mirror,
    StandIn: StandIn.builtin,
    BuiltinFunctionType: guard_impure,
    partial: guard_impure,
    defaultdict: _adapt_defaultdict,
}
_ADAPTED_TYPES = frozenset(_ADAPTERS)
_SET_STAND_INS = frozenset({StateSet, FrozenStateSet, SetMirror, FrozenSetMirror})
_COLLECTIONS = {set, frozenset, list, tuple, type({}.values())}
_SET_ITERATORS = frozenset({SetIterator})
_WRITE_ADAPTERS = _ADAPTERS | dict.fromkeys((set, SetMirror), partial(mirror, refresh=False))
"""The adapters before a write such as ``add``. Refreshing a `SetMirror` each time would be quadratic."""


def _adapt(value: Any) -> Any:
    return _ADAPTERS[type(value)](value) if type(value) in _ADAPTERS else value


def _adapt_items(value: Any) -> Any:
    """Return the items of a collection that holds built-in sets, with mirrors for them. Others are unchanged.

    In ``zip(*LINKS)`` or ``dict(LINKS)``, code in C iterates over sets that the model itself never loads.
    """
    source = original(value)
    has_sets = type(source) in _COLLECTIONS and not {set, frozenset}.isdisjoint(map(type, source))
    return [*map(_adapt, value)] if has_sets else value


def _adapting_items(function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a library function that iterates over each item of its argument, such as `dict`."""
    if is_user_class(type(getattr(function, "__self__", function))):
        return function  # the model's own method of that name
    return lambda *args, **kwargs: function(*map(_adapt_items, args), **kwargs)


def _call_adapted(function: Callable[..., Any], *args: Any) -> Any:
    return _adapt(function(*map(_adapt, args)))


def _map(function: Any, /, *iterables: Any, **options: Any) -> Any:
    """Act as `map`, but let the checker control the order of sets that go to a built-in such as `list`.

    A built-in function has no bytecode that could be instrumented for that.
    """
    if (
        function in (type, list, tuple, iter, enumerate, str, repr)
        or getattr(function, "__name__", "") == "join"
    ):
        function = partial(_call_adapted, function)
    return map(function, *iterables, **options)


def _builtin_class(value: Any) -> Any:
    return value.builtin() if type(value) is StandIn else value


def _is_same(left: object, right: object) -> bool:
    """Evaluate ``left is right`` for a model. Raises ModelError if copying may have changed the answer."""
    if left is right:
        return True
    if right is None:
        return False
    attempt, left, right = running_attempt(), original(left), original(right)
    return attempt.is_same(left, right) if attempt and not attempt.is_setup else left is right


def _note_exception(error: BaseException) -> BaseException:
    """Record an exception that the model has caught, and return it.

    A ModelError is reported even so. An error that a proxy or a skipped order of a set may have caused makes
    the run be repeated without that optimization.
    """
    if attempt := running_attempt():
        is_refusal = isinstance(error, _REFUSALS)
        attempt.may_notice_proxies |= is_refusal
        if attempt.loops or (is_refusal and attempt.unordered_results):
            attempt.abandon_shortcuts()
    if isinstance(error, ModelError | Interrupted) and (attempt := running_attempt()):
        if isinstance(error, ModelError):
            attempt.model_error = attempt.model_error or error
        attempt.caught_errors += 1
        if attempt.caught_errors > MAX_SWALLOWED:
            raise error
    return error


def instrument_code(source: CodeType, namespace: Mapping[str, Any]) -> CodeType:
    """Return the instrumented version of code that runs with the given globals. Its hooks are kept."""
    if is_instrumented(source):
        return source
    if id(source) not in _rewritten:
        code, program = original_code(source), disassemble(source)
        items = [part for item in program for part in _split(item)]
        loops = _loop_ranges(items, simple_loops(code, namespace))
        hooks = _loop_hooks(items, loops, code.co_cellvars)
        effect_hooks = _effect_hooks(items, filter(loops.get, loops), code, namespace)
        program.clear()
        for index, item in enumerate(items):
            program.extend(effect_hooks.get(index, ()))
            program.extend(hooks.get(index, ()))
            if not isinstance(item, Instr):
                program.append(item)
                continue
            replacement = _translate(item, items[index + 1 : index + 1 + _LOOKAHEAD], namespace)
            if len(replacement) == 1 and _may_yield_class(item, code):
                replacement += pass_through(_builtin_class)
            for new in replacement:
                if isinstance(new, Instr):
                    new.location = item.location
                program.append(new)
        result = assemble(program, source)
        _rewritten[id(source)], ORIGINALS[id(result)] = result, code
    return _rewritten[id(source)]


def is_instrumented(code: CodeType) -> bool:
    """Return whether code has been rewritten to intercept its sets, and not only to watch its checks."""
    return id(code) in ORIGINALS and not has_only_hooks(code)


def _loop_ranges(items: list[Any], loops: list[SimpleLoop | None]) -> dict[range, SimpleLoop | None]:
    """Key `loops`, which has an item for every loop in order, by the ranges of their instructions in `items`.

    A loop without a label has no second iteration and no place for hooks, and is left out.
    """
    starts = [index for index, item in enumerate(items) if _opname(item) == "FOR_ITER"]
    return {
        range(start, items.index(items[start].arg)): loop
        for start, loop in zip(starts, loops, strict=True)
        if isinstance(items[start - 1], Label)
    }


def _loop_hooks(
    items: list[Any], loops: dict[range, SimpleLoop | None], cells: Cells
) -> dict[int, list[Any]]:
    """Return the instructions to insert around loops, by the index that they precede.

    A loop over a set calls `SetIterator.for_loop`. A simple one calls the hooks of its `SimpleLoop` too.
    """
    hooks: defaultdict[int, list[Any]] = defaultdict(list)
    for indexes, loop in loops.items():
        begin, own = _simple_loop_hooks(items, indexes, loop, cells) if loop else ([], {})
        replace = [
            Instr("COPY", LOOP_SLOTS),
            *pass_through(SetIterator.for_loop),
            Instr("SWAP", LOOP_SLOTS + 1),
        ]
        own[indexes.start - 1] = _if_type(_SET_ITERATORS, LOOP_SLOTS, [*begin, *replace, Instr("POP_TOP")])
        for index, hook in own.items():
            for instruction in filter(_opname, hook):
                instruction.location = items[indexes.start].location
            hooks[index] += hook
    return hooks


def _simple_loop_hooks(
    items: list[Any], indexes: range, loop: SimpleLoop, cells: Cells
) -> tuple[list[Any], dict[int, list[Any]]]:
    """Return the instructions that begin a simple loop over a set, and its other hooks by index."""
    hooks = {}
    end = indexes.stop + 1
    while _opname(items[end]) in _LOOP_ENDS:
        end += 1
    if loop.builds_result:
        for index in indexes:
            if _opname(items[index]) in {"LIST_APPEND", "MAP_ADD"} and items[index].arg > 1:
                entry = [Instr("COPY", LOOP_SLOTS + 4), Instr("COPY", 4)]  # the dict and the key
                check = [load_constant(note_key), *entry, *call_on_stack(1), Instr("POP_TOP")]
                is_dict = _opname(items[index]) == "MAP_ADD"
                hooks[index] = _while_skipping([*pass_through(note_item), *(check if is_dict else ())])
        operands = [Instr("COPY", LOOP_SLOTS + 2) for _ in range(2)]  # the result and the iterator
        begin = [load_constant(loop.begin_result), *operands, *call_on_stack(1), Instr("POP_TOP")]
        return begin, hooks | {end: pass_through(loop.end_result)}
    finish = _update(dict.fromkeys(loop.recorders, loop.result_of), cells)
    for index in indexes if loop.may_return else ():
        if leave := _constant_return(items, index):
            go_on = _if_true([Instr("JUMP_BACKWARD", items[indexes.start - 1])])
            hooks[index] = _while_skipping(
                [load_constant(loop), *pass_through(SimpleLoop.postpone_return), *go_on]
            )
            finish = [instruction.copy() for instruction in leave]
    if finish:
        hooks[end] = [load_constant(loop), *pass_through(SimpleLoop.end), *_if_true(finish)]
    return [
        Instr("COPY", LOOP_SLOTS),
        *pass_through(loop.begin),
        *_if_true(_update(loop.recorders, cells)),
    ], hooks


def _constant_return(items: list[Any], index: int) -> list[Instr]:
    """Return the instructions that return a constant, if the one at `index` discards a loop for that."""
    rest = items[index + LOOP_SLOTS : index + LOOP_SLOTS + 2]
    if any(_opname(item) != "POP_TOP" for item in items[index : index + LOOP_SLOTS]):
        return []
    if _opname(rest[0]) == "RETURN_CONST":
        return rest[:1]
    return rest if _opname(rest[-1]) == "RETURN_VALUE" and _opname(rest[0]).startswith("LOAD_") else []


def _update(functions: Mapping[str, Callable[[Any], Any]], cells: Cells) -> list[Instr]:
    """Return instructions that pass some local variables through a function each."""
    instructions = []
    for name, function in functions.items():
        if name in cells:
            load, store = Instr("LOAD_DEREF", CellVar(name)), Instr("STORE_DEREF", CellVar(name))
        else:
            load, store = (
                Instr("LOAD_FAST" if IS_311 else "LOAD_FAST_CHECK", name),
                Instr("STORE_FAST", name),
            )
        instructions += [load, *pass_through(function), store]
    return instructions


def _if_true(instructions: list[Any]) -> list[Any]:
    """Wrap instructions so that they run only if the bool that is taken from the top of the stack is true."""
    done = Label()
    return [Instr(_JUMP_IF_FALSE, done), *instructions, done]


def _effect_hooks(
    items: list[Any], loops: Iterable[range], code: CodeType, namespace: Mapping[str, Any]
) -> dict[int, list[Any]]:
    """Return the instructions to insert to detect hidden side effects, by the index that they precede.

    They act only while a loop takes a set in one order, on the assumption that its iterations are
    independent. `loops` has the index ranges of such loops in this code.
    """
    hooks: dict[int, list[Any]] = {}
    names = [*map(_opname, items)]
    creation = names.index("RETURN_GENERATOR") if "RETURN_GENERATOR" in names else 0
    start = names.index("RESUME", creation)
    watched: Iterable[int] = range(start + 1, len(items))
    if may_have_effects(code, namespace):
        hooks[start + 1] = _while_skipping(
            [load_constant(note_effect), *pass_through(call), Instr("POP_TOP")]
        )
        watched = set(chain(*loops))
    for index in watched:
        previous = items[index - 1]
        if _loads_method(items[index]) and _operand(items[index]) in READING_METHODS:
            hooks[index] = _while_skipping(pass_through(note_receiver))
        elif _has_operand(items, index) and not _has_own_iterator(items, index, namespace):
            hooks[index] = _while_skipping(
                _if_type(inert_classes, 1, pass_through(note_operand), is_negated=True)
            )
        elif _opname(previous) == "LOAD_GLOBAL" and _operand(previous) in namespace:  # it is called
            callee = Instr("LOAD_GLOBAL", (False, _operand(previous)))
            hooks[index] = _while_skipping([callee, *pass_through(note_callee), Instr("POP_TOP")])
    for index, hook in hooks.items():
        location = next(item.location for item in reversed(items[:index]) if isinstance(item, Instr))
        for instruction in filter(_opname, hook):
            instruction.location = location
    return hooks


def _while_skipping(instructions: list[Instr]) -> list[Any]:
    """Wrap instructions so that they run only while some loop is taking a set in only one order."""
    to_bool = [Instr("TO_BOOL")] if _JUMPS_NEED_BOOLS else []
    return [load_constant(skipping), *to_bool, *_if_true(instructions)]


def _has_operand(items: list[Any], index: int) -> bool:
    """Return whether the instruction at an index unpacks a value, or follows one that pushes a non-callee."""
    previous = items[index - 1]
    if _opname(items[index]).startswith("UNPACK_"):
        return True
    return _opname(previous) in _PRODUCERS and not (isinstance(previous.arg, tuple) and previous.arg[0])


def _has_own_iterator(items: list[Any], index: int, namespace: Mapping[str, Any]) -> bool:
    """Return whether the value on top of the stack before an instruction is an iterator that nothing shares.

    That is the hidden argument of a generator expression, or a generator that was just created.
    """
    names = [name for name in map(_opname, items[:index]) if name != "PRECALL"]
    is_argument = names[-1].startswith("LOAD_FAST") and items[index - 1].arg == ".0"
    is_generator = names[-2:] == ["GET_ITER", "CALL"] or _starts_generator(items[index - 1], items, namespace)
    return is_argument or is_generator


def _starts_generator(item: Any, items: list[Any], namespace: Mapping[str, Any]) -> bool:
    """Return whether an instruction is the call that creates a generator expression without side effects.

    Since Python 3.15, only its position in the source shows that.
    """
    if item.name != "CALL" or item.arg != 0 or item.location is None or item.location.col_offset is None:
        return False
    constants = (other for other in items if _opname(other) == "LOAD_CONST")
    return any(
        other.location == item.location and is_simple_generator(other.arg, namespace) for other in constants
    )


def _may_yield_class(item: Any, code: CodeType) -> bool:
    """Return whether an instruction may compute ``type(value)`` or ``value.__class__``."""
    if item.name == "CALL":
        return item.arg == 1 and "type" in code.co_names
    return item.name == "LOAD_ATTR" and item.arg in ("__class__", (False, "__class__"))


def _split(item: Any) -> list[Any]:
    """Return the two instructions that a fused one such as ``LOAD_FAST_LOAD_FAST`` stands for, or [item]."""
    name = _opname(item)
    if name in _FUSED:
        return [Instr(*part, location=item.location) for part in zip(_FUSED[name], item.arg, strict=True)]
    return [item]


def _opname(item: Any) -> str:
    return item.name if isinstance(item, Instr) else ""


def _loads_method(item: Any) -> bool:
    name = _opname(item)
    return name == "LOAD_METHOD" or (name == "LOAD_ATTR" and isinstance(item.arg, tuple) and item.arg[0])


def _operand(item: Any) -> Any:
    return item.arg[1] if isinstance(item.arg, tuple) else item.arg


def _translate(item: Any, following: list[Any], namespace: Mapping[str, Any]) -> list[Any]:  # noqa: C901, PLR0911  # one case per kind
    """Return the instrumented instructions that replace `item`, given the next ones and the globals."""
    if item.name == "LOAD_CONST" and isinstance(item.arg, CodeType):
        return [load_constant(instrument_code(item.arg, namespace))]
    if item.name == "GET_ITER":
        note = pass_through(note_source) if _opname(following[0]) in _AFTER_SOURCE else []
        return [*note, *_if_type(_SET_STAND_INS, 1, pass_through(loop_source)), item]
    if item.name.startswith("UNPACK_"):
        return [*_if_type(_ADAPTED_TYPES, 1, pass_through(_adapt)), item]
    if item.name == "CALL_FUNCTION_EX" and (_CALL_HAS_KEYWORDS or item.arg):
        return [Instr("SWAP", 2), *pass_through(_adapt_items), Instr("SWAP", 2), item]
    if item.name in {"CALL_FUNCTION_EX", "LIST_EXTEND"}:
        return [*pass_through(_adapt_items), item]
    name = _operand(item) if item.name in _ATTRIBUTE_LOADS else ""
    if name in {"from_iterable", "starmap"} or (name == "update" and _loads_method(item)):
        load = [Instr("LOAD_ATTR", name if IS_311 else (False, name)), *pass_through(_adapting_items)]
        null = [Instr("PUSH_NULL")] if _NULL_IS_ON_TOP else [Instr("PUSH_NULL"), Instr("SWAP", 2)]
        return [*load, *null] if _loads_method(item) else load
    if item.name == "PUSH_EXC_INFO":
        return [item, *pass_through(_note_exception)]
    if item.name == "IS_OP":
        return [
            load_constant(_is_same),
            Instr("SWAP", 3),
            Instr("SWAP", 2),
            *call_on_stack(1),
            load_constant(value=True),
            item,
        ]
    if item.name in {"SET_ADD", "SET_UPDATE"}:  # these would fill a mirror, but not its source
        fill = load_constant(add_member if item.name == "SET_ADD" else SetMirror.update)
        return [
            fill,
            Instr("SWAP", 2),
            Instr("COPY", item.arg + 2),
            Instr("SWAP", 2),
            *call_on_stack(1),
            Instr("POP_TOP"),
        ]
    if item.name == "LOAD_GLOBAL":
        load = _load_global(item.arg[1], following, namespace, is_called=item.arg[0])
        null = [Instr("PUSH_NULL")] if item.arg[0] else []
        return [*load, *null] if _NULL_IS_ON_TOP else [*null, *load]
    is_set = item.name == "LOAD_CONST" and type(item.arg) is frozenset
    return (
        [item, *_adapt_top(following)]
        if is_set or (item.name in _PRODUCERS and not _loads_method(item))
        else [item]
    )


def _load_global(  # noqa: PLR0911  # one case per kind
    name: str, following: list[Any], namespace: Mapping[str, Any], *, is_called: bool
) -> list[Any]:
    """Return the instructions that load a global, or the wrapper for a built-in such as `sorted`."""
    load = Instr("LOAD_GLOBAL", (False, name))
    if is_called and type(namespace.get(name)) is FunctionType:
        return [load]
    if is_called and namespace.get(name) is Counter and (code := _generator_in(following, namespace)):
        # With a second loop, the keys could not have every order.
        has_one_loop = sum(op.is_loop for op in instructions_of(code)) == 1
        return [load_constant(for_generators(Counter)) if has_one_loop else load]
    if is_called and ((callee := namespace.get(name, vars(builtins).get(name))) is dict or callee is starmap):
        return [load_constant(_adapting_items(callee))]
    if name in namespace or name not in _PURE_BUILTINS:
        return [load, *_adapt_top(following)]
    if _opname(following[0]) in _ATTRIBUTE_LOADS:
        return [
            load_constant(SetMirror)
            if name == "set" and _operand(following[0]) in {*MUTATORS, "pop"}
            else load
        ]
    if name == "next" and is_called and _generator_in(following, namespace):
        return [load_constant(for_generators(next))]
    if name == "map" and is_called:
        return [load_constant(_map)]
    # Python 3.14 compiles any(<generator>) twice, and tests whether `any` is the built-in.
    is_inlined = [_opname(item) for item in following[:2]] == ["COPY", "LOAD_COMMON_CONSTANT"]
    if name not in REDUCERS or not (is_called or is_inlined) or _opname(following[0]) in {"PRECALL", "CALL"}:
        return [load]
    rest = following[5:] if is_inlined else following  # skip that test
    wrap = for_generators if _generator_in(rest, namespace) else for_sets
    return [load_constant(wrap(REDUCERS[name]))]


def _generator_in(following: list[Any], namespace: Mapping[str, Any]) -> CodeType | None:
    """Return the code of the generator expression that some instructions begin with, if it is simple."""
    first = next((item for item in following if not _opname(item).startswith(_CLOSURE_SETUP)), None)
    code = getattr(first, "arg", None)
    return code if is_simple_generator(code, namespace) else None


def _adapt_top(following: list[Any]) -> list[Any]:
    """Return instructions that replace a set or an impure function on top of the stack with its wrapper.

    `following` are the next instructions. The result is empty if they use the value in a harmless way.
    """
    consumer = _opname(following[0])
    if consumer.startswith(_UNAFFECTED_CONSUMERS):
        return []
    if consumer in _PLAIN_LOADS and _opname(following[1]) in _TESTS:  # it is the left operand
        return []
    if consumer in _ATTRIBUTE_LOADS and _operand(following[0]) not in _SET_ATTRIBUTES:
        return []
    is_write = consumer in _ATTRIBUTE_LOADS and _operand(following[0]) in ITEM_MUTATORS
    adapters = _WRITE_ADAPTERS if is_write else _ADAPTERS
    adapt = [*_type_of(1), *pass_through(adapters.get), Instr("SWAP", 2), *call_on_stack(0)]
    return _if_type(_ADAPTED_TYPES, 1, adapt)


def _if_type(
    types: AbstractSet[type], depth: int, instructions: list[Any], *, is_negated: bool = False
) -> list[Any]:
    """Wrap instructions so that they run only if the value at a depth of the stack has one of some types.

    With `is_negated`, they run only if it has another type.
    """
    test = [*_type_of(depth), load_constant(types), Instr("CONTAINS_OP", int(is_negated))]
    return [*test, *_if_true(instructions)]


def _type_of(depth: int) -> list[Instr]:
    """Return instructions that push the type of the value at a depth of the stack, where the top is 1."""
    callee = [
        Instr("PUSH_NULL"),
        load_constant(type),
    ]  # unlike with `pass_through`, Python optimizes this call
    return [*(callee[::-1] if _NULL_IS_ON_TOP else callee), Instr("COPY", depth + 2), *call_on_stack(1)]
