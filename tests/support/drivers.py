"""The etcd drivers, for tests that run real code."""

import pytest
from prerequisites import missing

from seatrial.core.errors import WrongUsage
from seatrial.real.build import etcd


def etcd_driver_command(version: str | None = None) -> tuple[str, ...]:
    """Return a driver's command, which `make drivers` builds. The calling test must be `slow`."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("GOPROXY", "off")
        try:
            return etcd(version)
        except WrongUsage as error:
            missing(f"{error} (to build it: seatrial driver build {version or ''})")
