"""The etcd drivers, for tests that run real code."""

import pytest

from seatrial.core.errors import WrongUsage
from seatrial.real.build import etcd


def etcd_driver_command(version: str | None = None) -> tuple[str, ...]:
    """Return a driver's command, or skip the test if it cannot be built offline. `make test` builds it."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("GOPROXY", "off")
        try:
            return etcd(version)
        except WrongUsage as error:
            pytest.skip(f"{error} (to build it: seatrial driver build {version or ''})")
