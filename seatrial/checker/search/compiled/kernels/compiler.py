"""From a function to machine code that runs without Python, by numba: see `kept`."""

from collections.abc import Callable
from contextlib import suppress
from functools import cache, cached_property
from hashlib import sha256
from importlib import import_module
from pathlib import Path
from subprocess import run
from tempfile import TemporaryDirectory
from types import FunctionType
from typing import Any

import numpy as np
from llvmlite import binding
from numba import types
from numba.core.codegen import CPUCodeLibrary, JITCPUCodegen
from numba.core.compiler import CompilerBase
from numba.core.compiler_machinery import PassManager
from numba.core.registry import CPUDispatcher, CPUTarget, cpu_target
from numba.core.typed_passes import (
    IRLegalization,
    NativeLowering,
    NoPythonBackend,
    NopythonTypeInference,
    PreLowerStripPhis,
)
from numba.core.typing.templates import AttributeTemplate
from numba.core.untyped_passes import (
    DeadBranchPrune,
    FixupArgs,
    IRProcessing,
    ReconstructSSA,
    TranslateByteCode,
)
from numba.extending import infer_getattr, intrinsic, lower_getattr_generic, models, register_model
from numba.np import linalg
from numba.np.numpy_support import from_dtype

from seatrial.checker.search.compiled.kernels import instructions, processor
from seatrial.checker.search.compiled.kernels.instructions import ADDRESS, WORD, Table, table_at, widened
from seatrial.checker.search.compiled.kernels.kept import SELDOM, Kernel
from seatrial.checker.search.resources import with_large_stack

DATA, SHAPE = (object.__basicsize__ + offset for offset in (0, 16))
"""Where an array of numpy has the addresses of its first item and of its shape (`PyArrayObject_fields`)."""


class _Library(CPUCodeLibrary):
    """What numba generates for a function. It is not optimised yet: `_object_code` does it all at once."""

    def _optimize_functions(self, ll_module: Any) -> None:
        ll_module.data_layout = self.codegen._data_layout  # noqa: SLF001

    def _optimize_final_module(self) -> None:
        pass

    def _finalize_specific(self) -> None:
        pass

    def get_pointer_to_function(self, name: str) -> int:  # noqa: ARG002
        self._ensure_finalized()
        return 0


class _Codegen(JITCPUCodegen):
    _library_class = _Library

    def _add_module(self, module: Any) -> None:
        pass

    def set_env(self, env_name: str, env: Any) -> None:
        pass


class _Pipeline(CompilerBase):
    """The passes of numba that kernels need: a third of all."""

    def define_pipelines(self) -> list[PassManager]:
        passes = PassManager("kernel")
        for one in PASSES:
            passes.add_pass(one, one.__name__)
        passes.finalize()
        return [passes]


class _Target(CPUTarget):
    @cached_property
    def typing_context(self) -> Any:
        return cpu_target.typing_context

    @cached_property
    def target_context(self) -> Any:
        return cpu_target.target_context.subtarget(_internal_codegen=_Codegen("kernels"))


class _Function(CPUDispatcher):
    """A function that numba compiles for these kernels only."""

    targetdescr = _Target("cpu")

    def __init__(self, function: Callable[..., Any]) -> None:
        super().__init__(function, targetoptions=OPTIONS, pipeline_class=_Pipeline)


PASSES = (
    TranslateByteCode, FixupArgs, IRProcessing, DeadBranchPrune, ReconstructSSA, NopythonTypeInference,
    PreLowerStripPhis, IRLegalization, NativeLowering, NoPythonBackend,
)  # fmt: skip

OPTIONS = {
    "nopython": True,
    "error_model": "numpy",  # to divide by 0 raises nothing
    "no_cpython_wrapper": True,
    "no_cfunc_wrapper": True,
    "_nrt": False,  # references to arrays are not counted, which can take longer than what a part does
}


def _load_numba() -> None:
    """Load what numba needs, without the part of scipy for products of matrices: no kernel has one.

    Numba asks for it while `arraymath` is loaded, which takes a third of a second, and again when it is used.
    """
    ask, linalg.ensure_blas = linalg.ensure_blas, lambda: None
    try:
        import_module("numba.np.arraymath")
    finally:
        linalg.ensure_blas = ask


@with_large_stack
def compiled(function: Callable[..., Any], name: str, arguments: tuple[Any, ...]) -> bytes:
    """Return the object code of a function for arguments like these, with all that it calls.

    The code has one entry, called `name`: it takes the address of the words that `Kernel` packs.
    """
    _load_numba()
    enter, given = _part(function), [*map(_kind_of, arguments)]

    def _unpack(typing: Any, words: Any) -> Any:  # noqa: ARG001  # as numba calls it
        def generate(context: Any, builder: Any, signature: Any, values: Any) -> Any:
            read, at = [], 0
            for kind in given:
                read.append(_read(context, builder, values[0], at, kind))
                at += _size(kind)
            return context.make_tuple(builder, signature.return_type, read)

        return types.Tuple(given)(types.int64), generate

    unpack: Any = intrinsic(_unpack)
    entry = _Function(lambda words: enter(*unpack(words)))
    entry.compile((types.int64,))
    result: Any = entry.overloads[types.int64,]
    return _object_code(result.library, result.fndesc.llvm_func_name, name)


def _kind_of(value: Any) -> Any:
    if isinstance(value, np.ndarray):
        return Table(from_dtype(value.dtype), value.ndim)
    if isinstance(value, tuple):
        kinds = {name: _kind_of(one) for name, one in value._asdict().items()}  # type: ignore[attr-defined]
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


def _size(kind: Any) -> int:
    """Return how many words there are of an argument."""
    return sum(map(_size, kind.kinds.values())) if isinstance(kind, Fields) else 1


def _read(context: Any, builder: Any, words: Any, at: int, kind: Any) -> Any:
    """Generate code that reads an argument, or a field of one, whose word or words begin at a place."""

    def load(address: Any, offset: int, kind: Any) -> Any:
        there = builder.inttoptr(builder.add(address, WORD(offset)), kind.as_pointer())
        found = builder.load(there)
        found.set_metadata("invariant.load", builder.module.add_metadata([]))
        return found

    if isinstance(kind, Fields):
        return builder.add(words, WORD(8 * at))
    if isinstance(kind, types.Number):
        return load(words, 8 * at, context.get_value_type(kind))
    there = load(words, 8 * at, WORD)
    shape = load(there, SHAPE, WORD)
    lengths = [load(shape, 8 * axis, WORD) for axis in range(kind.ndim)]
    return table_at(builder, load(there, DATA, ADDRESS), lengths)


@cache
def _part(function: Callable[..., Any]) -> Any:
    """Compile a function, and what it calls, for kernels to call.

    Numba compiles a function anew for int32, int64 and each constant that it is called with: here, once.
    """
    known = function.__globals__
    names = {name: _within(known[name]) for name in function.__code__.co_names if name in known}
    names["__name__"] = function.__module__
    made = FunctionType(function.__code__, names, function.__name__, closure=function.__closure__)
    made.__qualname__ = function.__name__  # by which numba names the code
    ready: Any = _Function(made)
    ask = ready.get_call_template
    ready.get_call_template = lambda given, named: ask([widened(kind) for kind in given], named)
    return ready


def _within(value: Any) -> Any:
    """Return a global value of a kernel as other kernels see it."""
    if isinstance(value, Kernel):
        return _part(value.function)
    if not isinstance(value, FunctionType):
        return value
    return getattr(instructions, value.__name__) if value.__module__ == processor.__name__ else _part(value)


def _object_code(library: Any, function: str, name: str) -> bytes:
    """Return the object code of a library with one entry, `name`, which calls a function in numba's way."""
    entry = f"""
        declare i32 @"{function}"(ptr, ptr, i64)
        define i64 @"{name}"(i64 %words) {{
          %result = alloca i64
          %raised = alloca ptr
          store i64 0, ptr %result
          call i32 @"{function}"(ptr %result, ptr %raised, i64 %words)
          %returned = load i64, ptr %result
          ret i64 %returned
        }}"""
    module = library._get_module_for_linking()  # noqa: SLF001  # numba keeps more than this
    module.link_in(binding.parse_assembly(entry))
    for other in module.functions:
        if not other.is_declaration and other.name != name:
            other.linkage = "internal"
            other.add_function_attribute("noinline" if SELDOM in other.name else "alwaysinline")
    here = binding.get_host_cpu_name(), binding.get_host_cpu_features().flatten()
    target = binding.Target.from_default_triple().create_target_machine(
        *here, opt=3, reloc="pic", codemodel="small", jit=True
    )
    tuning = binding.create_pipeline_tuning_options(speed_level=2)
    # Loops over words, processes and messages are short: to take several at once makes them slower.
    tuning.loop_vectorization = tuning.loop_unrolling = tuning.loop_interleaving = False
    builder = binding.create_pass_builder(target, tuning)
    builder.getModulePassManager().run(module, builder)
    used = [one.name for one in module.functions if one.is_declaration and not one.name.startswith("llvm.")]
    assert not used, f"{name}: a kernel may call nothing outside, and this calls {', '.join(used)}"
    return bytes(target.emit_object(module))


def linked(code: bytes) -> bytes:
    """Return object code as a shared library; nothing, where no linker makes one."""
    with TemporaryDirectory() as folder, suppress(OSError):
        given, made = Path(folder, "kernel.o"), Path(folder, "kernel.so")
        given.write_bytes(code)
        run(["ld", "-shared", "-o", made, given], capture_output=True, check=False)  # noqa: S603, S607
        return made.read_bytes()
    return b""
