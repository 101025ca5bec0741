"""Handle the modules that are first imported during a test."""

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from importlib.machinery import ExtensionFileLoader, SourceFileLoader, SourcelessFileLoader
from inspect import getattr_static
from types import FunctionType, ModuleType
from typing import Any
from zipimport import zipimporter

from seatrial.aio.isolation.patches import Patches, Replacement
from seatrial.aio.kernel.loop import current
from seatrial.registry.modules import is_installed


class _Imports:
    """Patches libraries when they are imported, and keeps simulated values out of later tests.

    A module may store the time or a random number. A library cannot safely be imported twice, so its import
    reads real values. The user's own module reads simulated ones, and is unloaded after the test, with the
    user's modules that may have copied from it.

    Attributes:
        running: For each import that a host has in progress, whether it reads real values.
        private: The packages of which each host has its own copy. They always read simulated values.
    """

    def __init__(self) -> None:
        self.running: list[bool] = []
        self.private: set[str] = set()
        self._known: set[str] = set()
        self._callbacks: dict[str, list[Callable[[ModuleType], None]]] = {}
        self._has_read_simulated_value = False

    def watch(self, patches: Patches) -> None:
        """Observe imports until `patches` closes."""
        self._known = set(sys.modules)
        self._has_read_simulated_value = False
        patches.callback(self.private.clear)
        patches.callback(self._callbacks.clear)
        hooks = {type(finder) for finder in sys.meta_path if hasattr(type(finder), "exec_module")}  # pytest's
        for cls in (SourceFileLoader, SourcelessFileLoader, ExtensionFileLoader, zipimporter, *hooks):
            self._watch_loader(patches, cls)

    def when_imported(self, name: str, callback: Callable[[ModuleType], None]) -> None:
        """Call a function with a module if it is loaded, and after each later import of it."""
        self._callbacks.setdefault(name, []).append(callback)
        if module := sys.modules.get(name):
            callback(module)

    def reads_real_value(self) -> bool:
        """Note that the running import reads a value, and return whether it gets the real one."""
        is_real = self.running[-1]
        self._has_read_simulated_value |= not is_real
        return is_real

    def _watch_loader(self, patches: Patches, cls: Any) -> None:
        original = cls.exec_module
        if not isinstance(getattr_static(cls, "exec_module"), FunctionType):
            return

        def exec_module(loader: object, module: ModuleType) -> None:
            name = getattr(module, "__name__", "")
            if current.loop is None:
                original(loader, module)
            else:
                with self._importing(patches, name, module, is_native=cls is ExtensionFileLoader):
                    original(loader, module)
            for callback in self._callbacks.get(name, ()):
                callback(module)

        patches.set(cls, "exec_module", exec_module)

    @contextmanager
    def _importing(
        self, patches: Patches, name: str, module: ModuleType, *, is_native: bool
    ) -> Iterator[None]:
        package = name.partition(".")[0]
        is_shared = package not in self.private and sys.modules.get(name) is module
        is_library = (
            is_native
            or package in sys.stdlib_module_names
            or package == "seatrial"
            or is_installed(getattr(module, "__file__", None) or "")
        )
        is_new = is_shared and name not in self._known
        self.running.append(is_new and is_library)
        try:
            yield
        finally:
            self.running.pop()
        if is_new and is_library:
            self._known.add(name)
        elif is_new and self._has_read_simulated_value:
            self._known.add(name)
            patches.callback(_unload, name)


def _unload(name: str) -> None:
    module = sys.modules.pop(name, None)
    parent, _, child = name.rpartition(".")
    if module is not None and getattr(sys.modules.get(parent), child, None) is module:
        delattr(sys.modules[parent], child)


imports = _Imports()


def value_dispatcher(original: Callable[..., Any], replacement: Replacement) -> Callable[..., Any]:
    """Like `dispatcher`, for a function whose result a module may store, such as a clock."""
    running = imports.running

    def dispatch(*args: Any, **kwargs: Any) -> Any:
        loop = current.loop
        if loop is None or (running and imports.reads_real_value()):
            return original(*args, **kwargs)
        return replacement(loop, original, *args, **kwargs) if kwargs else replacement(loop, original, *args)

    return dispatch
