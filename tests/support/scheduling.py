"""The scheduler for pytest-xdist. It is imported only if that plugin runs the tests."""

from xdist.scheduler import LoadGroupScheduling

SPLIT_FILES = ("test_manifest.py", "test_fuzz.py", "test_docs.py", "test_versions.py", "test_differential.py")
"""Files with slow tests that share no cached state."""


class FileScheduling(LoadGroupScheduling):
    """Send each file or marked group to one worker, so that its tests share in-process caches.

    The tests in `SPLIT_FILES` run last and are scheduled individually, to balance the workers.
    """

    def _split_scope(self, nodeid: str) -> str:
        scope = super()._split_scope(nodeid)
        file = nodeid.partition("::")[0]
        return file if scope == nodeid and not file.endswith(SPLIT_FILES) else scope
