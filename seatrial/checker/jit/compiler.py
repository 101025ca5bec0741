"""Compile a kernel with Numba to self-contained LLVM IR, which `loader` turns into machine code."""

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

from seatrial.checker.jit import intrinsics, primitives
from seatrial.checker.jit.arguments import entry_point_ir, make_unpacker, numba_type
from seatrial.checker.jit.decorators import COLD_PREFIX, rebind
from seatrial.checker.jit.intrinsics import widened
from seatrial.support.resources import with_large_stack


class _Library(CPUCodeLibrary):
    """A code library that skips optimization, because `_optimized_ir` optimizes the linked module once."""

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
    """A code generator that produces only IR: it adds nothing to Numba's own execution engine."""

    _library_class = _Library

    def _add_module(self, module: Any) -> None:
        pass

    def set_env(self, env_name: str, env: Any) -> None:
        pass


class _Pipeline(CompilerBase):
    """A pipeline with only the Numba passes that kernels need."""

    def define_pipelines(self) -> list[PassManager]:
        passes = PassManager("kernel")
        for compiler_pass in PASSES:
            passes.add_pass(compiler_pass, compiler_pass.__name__)
        passes.finalize()
        return [passes]


class _Target(CPUTarget):
    """Numba's CPU target, with `_Codegen` as its code generator."""

    @cached_property
    def typing_context(self) -> Any:
        return cpu_target.typing_context

    @cached_property
    def target_context(self) -> Any:
        return cpu_target.target_context.subtarget(_internal_codegen=_Codegen("kernels"))


class _Function(CPUDispatcher):
    """A Numba dispatcher that uses the reduced pipeline, leaving other users of Numba unaffected."""

    targetdescr = _Target("cpu")

    def __init__(self, function: Callable[..., Any]) -> None:
        super().__init__(function, targetoptions=OPTIONS, pipeline_class=_Pipeline)


PASSES = (
    TranslateByteCode, FixupArgs, IRProcessing, DeadBranchPrune, ReconstructSSA, NopythonTypeInference,
    PreLowerStripPhis, IRLegalization, NativeLowering, NoPythonBackend,
)  # fmt: skip

OPTIONS = {
    "nopython": True,
    "error_model": "numpy",  # division by zero does not raise
    "no_cpython_wrapper": True,
    "no_cfunc_wrapper": True,
    "_nrt": False,  # reference counting can cost more than the body of a small helper
}


@with_large_stack
def compile_kernel(function: Callable[..., Any], name: str, arguments: tuple[Any, ...]) -> binding.ModuleRef:
    """Return an LLVM module with a function and its callees, specialized to the types of `arguments`.

    The only exported symbol is `name`, which takes the address of the words that `Kernel` packs.
    """
    body, argument_types = _adapt(function), [*map(numba_type, arguments)]
    unpack = make_unpacker(argument_types)
    entry = _Function(lambda words: body(*unpack(words)))
    entry.compile((types.int64,))
    result: Any = entry.overloads[types.int64,]
    return _optimized_ir(result.library, result.fndesc.llvm_func_name, name, argument_types)


@cache
def _adapt(function: Callable[..., Any]) -> Any:
    """Wrap a function and its callees so that compiled code can call them.

    Argument types are widened, or Numba would compile a version for int32, int64 and each literal.
    """
    dispatcher: Any = _Function(rebind(function, _translate))
    get_template = dispatcher.get_call_template
    dispatcher.get_call_template = lambda argument_types, keywords: get_template(
        [widened(kind) for kind in argument_types], keywords
    )
    return dispatcher


def _translate(value: Any) -> Any:
    """Return the native backend's version of a global that a kernel uses."""
    if not isinstance(value, FunctionType):
        return value
    return getattr(intrinsics, value.__name__) if value.__module__ == primitives.__name__ else _adapt(value)


def _optimized_ir(library: Any, function: str, name: str, argument_types: list[Any]) -> binding.ModuleRef:
    """Return a library's optimized LLVM module, with an entry point `name` that calls the symbol `function`.

    The module assumes no particular processor, so it can be shipped for the whole platform.
    """
    module = library._get_module_for_linking()  # noqa: SLF001  # Numba has no public accessor
    module.link_in(binding.parse_assembly(entry_point_ir(function, name, argument_types)))
    for symbol in module.functions:
        if not symbol.is_declaration and symbol.name != name:
            symbol.linkage = "internal"
            # The words are invariant only after the entry point has written them, so it must not inline.
            out_of_line = symbol.name == function or COLD_PREFIX in symbol.name
            symbol.add_function_attribute("noinline" if out_of_line else "alwaysinline")
            if COLD_PREFIX in symbol.name:
                symbol.add_function_attribute("cold")
    target = binding.Target.from_default_triple().create_target_machine(opt=3)
    tuning = binding.create_pipeline_tuning_options(speed_level=2)
    # Loops over words, processes and messages are so short that vectorizing or unrolling slows them down.
    tuning.loop_vectorization = tuning.loop_unrolling = tuning.loop_interleaving = False
    builder = binding.create_pass_builder(target, tuning)
    builder.getModulePassManager().run(module, builder)
    external = [
        symbol.name
        for symbol in module.functions
        if symbol.is_declaration and not symbol.name.startswith("llvm.")
    ]
    assert not external, (
        f"{name} calls {', '.join(external)}, but a kernel may call nothing outside its own code"
    )
    return module  # not its text: llvmlite 0.45 misplaces the attributes above, and cannot parse them again
