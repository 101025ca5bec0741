"""Handle the modules that are first imported during a test."""

import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, nullcontext
from importlib.machinery import ExtensionFileLoader, SourceFileLoader, SourcelessFileLoader
from inspect import getattr_static
from types import FunctionType, ModuleType
from typing import Any
from zipimport import zipimporter

from seatrial.aio.isolation.patches import Patches, Replacement
from seatrial.aio.kernel.loop import current

ImportObserver = Callable[[], AbstractContextManager[None]]
"""A function that returns a context manager to surround an import."""


class _Imports:
    """Patches libraries when they are imported, and keeps simulated values out of later tests.

    A module may store the time or a random number when it is imported. It outlives the test, and cannot
    safely be imported twice, so its first import reads real values.

    Attributes:
        running: For each import that a host has in progress, whether it reads real values.
        private: The packages of which each host has its own copy. They always read simulated values.
        registries: The packages that are copied for a host along with any private import.
        observe_private: Returns a context manager that surrounds the import of a private module.
        late: The modules that were first imported by a host, in this test or an earlier one.
    """

    def __init__(self) -> None:
        self.running: list[bool] = []
        self.private: set[str] = set()
        self.registries: list[str] = []
        self.observe_private: ImportObserver = nullcontext
        self.late: list[str] = []
        self._observers: list[ImportObserver] = []
        self._known: set[str] = set()
        self._callbacks: dict[str, list[Callable[[ModuleType], None]]] = {}

    def watch(self, patches: Patches) -> None:
        """Observe imports until `patches` closes."""
        self._known = set(sys.modules)
        patches.callback(self.private.clear)
        patches.callback(self._callbacks.clear)
        hooks = {type(finder) for finder in sys.meta_path if hasattr(type(finder), "exec_module")}  # pytest's
        for cls in (SourceFileLoader, SourcelessFileLoader, ExtensionFileLoader, zipimporter, *hooks):
            self._watch_loader(patches, cls)

    @contextmanager
    def observing(self, observer: ImportObserver) -> Iterator[None]:
        """Return a context within which `observer` surrounds each first import of a shared module by a host.

        That includes the imports that the module causes.
        """
        self._observers.append(observer)
        try:
            yield
        finally:
            self._observers.pop()

    def when_imported(self, name: str, callback: Callable[[ModuleType], None]) -> None:
        """Call a function with a module if it is loaded, and after each later import of it."""
        self._callbacks.setdefault(name, []).append(callback)
        if module := sys.modules.get(name):
            callback(module)

    def _watch_loader(self, patches: Patches, cls: Any) -> None:
        original = cls.exec_module
        if not isinstance(getattr_static(cls, "exec_module"), FunctionType):
            return

        def exec_module(loader: object, module: ModuleType) -> None:
            name = getattr(module, "__name__", "")
            # The patches of the callbacks are effects of the import, which outlast a run.
            with nullcontext() if current.loop is None else self._importing(name, module):
                original(loader, module)
                for callback in self._callbacks.get(name, ()):
                    callback(module)

        patches.set(cls, "exec_module", exec_module)

    @contextmanager
    def _importing(self, name: str, module: ModuleType) -> Iterator[None]:
        package = name.partition(".")[0]
        is_private = package in self.private
        is_new = not is_private and sys.modules.get(name) is module and name not in self._known
        with self.observe_private() if is_private else nullcontext(), ExitStack() as stack:
            if is_new and not any(self.running):
                for observer in self._observers:
                    stack.enter_context(observer())
            self.running.append(is_new)
            stack.callback(self.running.pop)
            yield
            if is_new:
                self._known.add(name)
                self.late.append(name)


imports = _Imports()


def value_dispatcher(original: Callable[..., Any], replacement: Replacement) -> Callable[..., Any]:
    """Like `dispatcher`, but also call the original during the first import of a shared module.

    Use this for a function whose result a module may store, such as a clock.
    """
    running = imports.running

    def dispatch(*args: Any, **kwargs: Any) -> Any:
        loop = current.loop
        if loop is None or (running and running[-1]):
            return original(*args, **kwargs)
        return replacement(loop, original, *args, **kwargs) if kwargs else replacement(loop, original, *args)

    return dispatch
