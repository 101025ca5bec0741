"""From a function to machine code that runs without Python, by numba: see `kept`."""

from collections.abc import Callable
from functools import cache, cached_property
from types import FunctionType
from typing import Any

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
from numba.core.untyped_passes import (
    DeadBranchPrune,
    FixupArgs,
    IRProcessing,
    ReconstructSSA,
    TranslateByteCode,
)

from seatrial.checker.search.compiled.kernels import instructions, processor
from seatrial.checker.search.compiled.kernels.arguments import entry_to, kind_of, unpacking
from seatrial.checker.search.compiled.kernels.dispatch import SELDOM, rebind
from seatrial.checker.search.compiled.kernels.instructions import widened
from seatrial.checker.search.resources import with_large_stack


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


@with_large_stack
def compiled(function: Callable[..., Any], name: str, arguments: tuple[Any, ...]) -> bytes:
    """Return the object code of a function for arguments like these, with all that it calls.

    The code has one entry, called `name`: it takes the address of the words that `Kernel` packs.
    """
    enter, given = _part(function), [*map(kind_of, arguments)]
    unpack = unpacking(given)
    entry = _Function(lambda words: enter(*unpack(words)))
    entry.compile((types.int64,))
    result: Any = entry.overloads[types.int64,]
    return _object_code(result.library, result.fndesc.llvm_func_name, name, given)


@cache
def _part(function: Callable[..., Any]) -> Any:
    """Compile a function, and what it calls, for kernels to call.

    Numba compiles a function anew for int32, int64 and each constant that it is called with: here, once.
    """
    ready: Any = _Function(rebind(function, _within))
    ask = ready.get_call_template
    ready.get_call_template = lambda given, named: ask([widened(kind) for kind in given], named)
    return ready


def _within(value: Any) -> Any:
    """Return a global value of a kernel as other kernels see it."""
    if not isinstance(value, FunctionType):
        return value
    return getattr(instructions, value.__name__) if value.__module__ == processor.__name__ else _part(value)


def _object_code(library: Any, function: str, name: str, given: list[Any]) -> bytes:
    """Return the object code of a library with one entry, `name`, for a function of such arguments."""
    module = library._get_module_for_linking()  # noqa: SLF001  # numba keeps more than this
    module.link_in(binding.parse_assembly(entry_to(function, name, given)))
    for other in module.functions:
        if not other.is_declaration and other.name != name:
            other.linkage = "internal"
            # Only behind the entry, which writes them, do the words never change.
            is_apart = other.name == function or SELDOM in other.name
            other.add_function_attribute("noinline" if is_apart else "alwaysinline")
            if SELDOM in other.name:
                other.add_function_attribute("cold")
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
