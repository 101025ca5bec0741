"""Throwaway credentials of a control plane."""

import json
import secrets
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path


def write_credentials(directory: Path, addresses: Iterable[str]) -> str:
    """Write the files `key`, `cert` and `tokens`, and return the token."""
    options = "-x509 -newkey rsa:2048 -nodes -keyout key -out cert -days 1"
    names = ",".join(f"IP:{address}" for address in addresses)
    subject = ["-subj", "/CN=conformance", "-addext", f"subjectAltName={names}"]
    command = [shutil.which("openssl") or "openssl", "req", *options.split(), *subject]
    subprocess.run(command, cwd=directory, check=True, capture_output=True)
    token = secrets.token_hex(16)
    (directory / "tokens").write_text(f"{token},admin,1,system:masters\n")
    return token


def write_kubeconfig(path: Path, server: str, token: str) -> None:
    kubeconfig = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "conformance",
        "clusters": [{"name": "conformance", "cluster": {"server": server, "certificate-authority": "cert"}}],
        "users": [{"name": "admin", "user": {"token": token}}],
        "contexts": [{"name": "conformance", "context": {"cluster": "conformance", "user": "admin"}}],
    }
    path.write_text(json.dumps(kubeconfig))
