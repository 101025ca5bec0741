"""Find or install the programs of the control plane."""

import hashlib
import os
import shutil
import subprocess
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

import click

VARIABLE = "SEATRIAL_KUBE_BIN"
ETCD_VARIABLE = "SEATRIAL_ETCD_BIN"
VERSION = "1.34.3"
PACKAGES = (f"kubernetes-server={VERSION}", f"kubernetes-client={VERSION}", "etcd=3.4.16")
PROGRAMS = ("etcd", "etcdctl", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl")
ETCD_PROGRAMS = ("etcd", "etcdctl", "etcdutl")


class SetupError(click.ClickException):
    """The harness cannot run on this machine."""

    exit_code = 2


def find_programs(prefix: Path) -> Path:
    """Return the directory of the programs, installing them under the prefix if necessary."""
    if not shutil.which("openssl"):
        raise SetupError("openssl is needed for the API server's certificate, and is not on the PATH.")
    if named := os.environ.get(VARIABLE):
        directory = Path(named).resolve()
    else:
        directory = prefix / "bin"
        if _missing(directory, PROGRAMS):
            _install(prefix)
    if named := os.environ.get(ETCD_VARIABLE):
        return _with_etcd(directory, Path(named).resolve(), prefix.with_name("programs"))
    _require(directory, PROGRAMS)
    return directory


def find_etcd(prefix: Path) -> Path:
    """Return a directory that has etcd. With `ETCD_VARIABLE`, nothing else is needed."""
    if named := os.environ.get(ETCD_VARIABLE):
        directory = Path(named).resolve()
        _require(directory, ["etcd"])
        return directory
    return find_programs(prefix)


def restore_program(programs: Path) -> str:
    """Return the program that restores a snapshot. etcd 3.4 has no etcdutl, and 3.6 requires it."""
    return "etcdctl" if _missing(programs, ["etcdutl"]) else "etcdutl"


def _with_etcd(kubernetes: Path, etcd: Path, parent: Path) -> Path:
    """Return a directory of links to the programs of both. Each pair has its own, so runs can overlap."""
    sources = dict.fromkeys(PROGRAMS, kubernetes) | dict.fromkeys(ETCD_PROGRAMS, etcd)
    _require(etcd, ETCD_PROGRAMS)
    _require(kubernetes, [program for program in PROGRAMS if program not in ETCD_PROGRAMS])
    links = parent / hashlib.sha256(f"{kubernetes}\n{etcd}".encode()).hexdigest()[:12]
    links.mkdir(parents=True, exist_ok=True)
    for program, source in sources.items():
        with suppress(FileExistsError):
            (links / program).symlink_to(source / program)
    return links


def _require(directory: Path, programs: Iterable[str]) -> None:
    if missing := _missing(directory, programs):
        raise SetupError(f"{directory} lacks {', '.join(missing)}.")


def _missing(directory: Path, programs: Iterable[str]) -> list[str]:
    return [program for program in programs if not os.access(directory / program, os.X_OK)]


def _install(prefix: Path) -> None:
    micromamba = shutil.which("micromamba")
    if not micromamba:
        raise SetupError(
            f"micromamba is needed to install Kubernetes {VERSION}, and is not on the PATH. "
            f"Install it, or set {VARIABLE} to a directory that contains {', '.join(PROGRAMS)}."
        )
    click.echo(f"Installing {', '.join(PACKAGES)} in {prefix}")
    options = ["--yes", "--quiet", "--override-channels", "--channel=conda-forge", f"--prefix={prefix}"]
    if subprocess.run([micromamba, "create", *options, *PACKAGES], check=False).returncode:
        raise SetupError(f"micromamba failed. Set {VARIABLE} to use programs that are installed already.")
