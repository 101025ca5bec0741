"""Child processes that share a working directory and end together."""

import socket
import subprocess
import threading
from pathlib import Path

from conformance.waiting import SpoiledError

HOST = "127.0.0.1"

_assigned: set[int] = set()
_assigning = threading.Lock()


def free_port() -> int:
    """Return a free loopback port that no other control plane of this run was given."""
    with _assigning:
        while True:
            with socket.create_server((HOST, 0)) as probe:
                port: int = probe.getsockname()[1]
            if port not in _assigned:
                _assigned.add(port)
                return port


class Processes:
    """Named processes, each with a log. They inherit no environment, and so no other cluster's kubeconfig."""

    def __init__(self, programs: Path, directory: Path, **environment: str) -> None:
        self._programs = programs
        self._directory = directory
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        self._environment = {
            "HOME": str(directory),
            "KUBECONFIG": str(directory / "kubeconfig"),
            "GOGC": "300",  # these processes are short-lived: spend memory rather than CPU
            **environment,
        }

    def start(self, name: str, program: str, *arguments: str, group: int | None = None) -> None:
        with (self._directory / f"{name}.log").open("w") as log:
            self._running[name] = subprocess.Popen(
                [self._programs / program, *arguments],
                cwd=self._directory,
                env=self._environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                group=group,
            )

    def run(self, program: str, *arguments: str) -> str:
        """Run a client to its end and return its output."""
        try:
            result = subprocess.run(
                [self._programs / program, *arguments],
                cwd=self._directory,
                env=self._environment,
                capture_output=True,
                text=True,
                timeout=60,
                check=False,
            )
        except subprocess.TimeoutExpired as error:
            raise SpoiledError(f"{program} timed out") from error
        if result.returncode:
            raise SpoiledError(f"{program} failed: {result.stderr.strip()}")
        return result.stdout

    def pid(self, name: str) -> int:
        return self._running[name].pid

    def exit_code(self, name: str) -> int | None:
        return self._running[name].poll()

    def is_running(self, name: str) -> bool:
        return name in self._running and self.exit_code(name) is None

    def log(self, name: str) -> str:
        return (self._directory / f"{name}.log").read_text(encoding="utf-8", errors="replace")

    def require_running(self, *names: str) -> None:
        for name in names:
            if self.exit_code(name) is not None:
                raise SpoiledError(f"{name} exited: {self.log(name).strip()[-300:]}")

    def kill(self, *names: str) -> None:
        for name in names:
            if process := self._running.pop(name, None):
                process.kill()
                process.wait()

    def close(self) -> None:
        self.kill(*self._running)
