"""Give `Spec` and `Kubernetes` their argument and attribute ``as_released``, which stands for a variant.

The import hook calls each ``patch_`` function once its module has run. The rest of the model may be half
imported at that point, so the variant is imported only when it is needed.
"""

from collections.abc import Callable
from functools import wraps
from inspect import Parameter, isfunction, signature
from types import ModuleType
from typing import Any

Init = Callable[..., None]

READ_POSITION = 14
"""The index of ``read`` in `Spec`. Release f8a2c34 lacks that argument, and has a boolean there."""

SPEC_POSITION = 28
"""The index of ``as_released`` among the positional arguments of `Spec`."""


def patch_spec(module: ModuleType) -> None:
    _add_argument(module.Spec, _spec_init)
    module.Spec.as_released = property(lambda spec: _is_released(spec.variant))


def patch_rules(module: ModuleType) -> None:
    _add_argument(module.Kubernetes, _rules_init)
    module.Kubernetes.as_released = property(lambda rules: _is_released(type(rules)))


def patch_parameters(module: ModuleType) -> None:
    from seatrial._compat.kubernetes.scenario import ClusterScenario  # noqa: PLC0415  # see above

    vars(module)["ClusterScenario"] = ClusterScenario


def _is_released(variant: type | None) -> bool:
    """Return whether a variant replaces ``as_released=True``. That of ``kubernetes-two-leaders`` does."""
    from seatrial.model.kubernetes.variants import StandbyAfterLeaseLoss  # noqa: PLC0415  # see above

    if variant is None:
        return False
    return issubclass(variant, StandbyAfterLeaseLoss) or hasattr(variant, "_has_released_methods")


def _add_argument(cls: Any, wrap: Callable[[Init], Init]) -> None:
    """Wrap the constructor of a class, and those that attrs generates for its subclasses."""

    def init_subclass(subclass: Any, /, **keywords: Any) -> None:
        super(cls, subclass).__init_subclass__(**keywords)
        fields = [field.name for field in vars(subclass).get("__attrs_attrs__", ())]
        if fields and "as_released" not in fields and "__init__" in vars(subclass):
            subclass.__init__ = wrap(subclass.__init__)

    cls.__init__ = wrap(cls.__init__)
    cls.__init_subclass__ = classmethod(init_subclass)


def _spec_init(original: Init) -> Init:
    @wraps(original)
    def init(spec: Any, /, *args: Any, as_released: bool | None = None, **kwargs: Any) -> None:
        if len(args) > READ_POSITION and isinstance(args[READ_POSITION], bool):
            args = (*args[:READ_POSITION], None, *args[READ_POSITION:])
        if len(args) > SPEC_POSITION:
            as_released, args = args[SPEC_POSITION], (*args[:SPEC_POSITION], *args[SPEC_POSITION + 1 :])
        if as_released:
            from seatrial._compat.kubernetes import controllers  # noqa: PLC0415  # see above

            kwargs["variant"] = controllers.ReleasedControllers
        elif as_released is not None and _is_released(kwargs.get("variant")):  # attrs.evolve passes both
            kwargs["variant"] = None
        original(spec, *args, **kwargs)

    parameters = list(signature(original).parameters.values())
    added = Parameter("as_released", Parameter.POSITIONAL_OR_KEYWORD, default=False)
    parameters.insert(1 + SPEC_POSITION, added)
    vars(init)["__signature__"] = signature(original).replace(parameters=parameters)
    return init


def _rules_init(original: Init) -> Init:
    @wraps(original)
    def init(rules: Any, /, *args: Any, as_released: bool | None = None, **kwargs: Any) -> None:
        original(rules, *args, **kwargs)
        if as_released is not None:
            object.__setattr__(rules, "__class__", _rules_class(type(rules), as_released=as_released))

    parameters = [*signature(original).parameters.values()]
    parameters.append(Parameter("as_released", Parameter.KEYWORD_ONLY, default=False))
    vars(init)["__signature__"] = signature(original).replace(parameters=parameters)
    return init


def _rules_class(cls: type, *, as_released: bool) -> type:
    """Return a class of rules with or without the released controllers, and with the layout of `cls`.

    An instance can change only to a class of the same layout, which a second base may not preserve. So the
    methods of the variant are copied.
    """
    from seatrial._compat.kubernetes.controllers import ReleasedControllers  # noqa: PLC0415  # see above

    if not as_released:
        return next(base for base in cls.__mro__ if not _is_released(base))
    if _is_released(cls):
        return cls
    if issubclass(ReleasedControllers, cls):
        return ReleasedControllers
    methods = {
        name: member
        for base in reversed(ReleasedControllers.__mro__)
        for name, member in vars(base).items()
        if _is_released(base) and isfunction(member)
    }
    namespace = {"__slots__": (), "__module__": cls.__module__, "_has_released_methods": True, **methods}
    return type(cls.__name__, (cls,), namespace)
