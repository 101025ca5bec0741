"""Throwaway credentials of a control plane."""

import json
import secrets
import shutil
import subprocess
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

AUTHORITY = """\
[ca]
default_ca = authority
[authority]
certificate = cert
private_key = key
database = issued
new_certs_dir = .
rand_serial = yes
unique_subject = no
default_md = sha256
policy = policy
x509_extensions = extensions
[policy]
organizationName = supplied
commonName = supplied
[extensions]
authorityKeyIdentifier = keyid
extendedKeyUsage = serverAuth,clientAuth
subjectAltName = IP:{address}
"""


def _openssl(directory: Path, *arguments: str) -> None:
    command = [shutil.which("openssl") or "openssl", *arguments]
    subprocess.run(command, cwd=directory, check=True, capture_output=True)


def write_credentials(directory: Path, addresses: Iterable[str]) -> str:
    """Write the files `key`, `cert` and `tokens`, and return the token."""
    options = "-x509 -newkey rsa:2048 -nodes -keyout key -out cert -days 1"
    names = ",".join(f"IP:{address}" for address in addresses)
    subject = ["-subj", "/CN=conformance", "-addext", f"subjectAltName={names}"]
    usage = ["-addext", "keyUsage=digitalSignature,keyEncipherment,keyCertSign"]
    _openssl(directory, "req", *options.split(), *subject, *usage)
    token = secrets.token_hex(16)
    (directory / "tokens").write_text(f"{token},admin,1,system:masters\n")
    return token


def issue_certificate(directory: Path, name: str, address: str, expiry: datetime) -> Path:
    """Write a key and a certificate that `cert` signs to one file, for a server or an administrator."""
    (directory / "authority").write_text(AUTHORITY.format(address=address))
    (directory / "issued").touch()
    request = "-new -newkey rsa:2048 -nodes -keyout new.key -out new.csr -subj /O=system:masters/CN=admin"
    _openssl(directory, "req", *request.split())
    signing = f"-batch -notext -config authority -in new.csr -out new.crt -enddate {expiry:%y%m%d%H%M%SZ}"
    _openssl(directory, "ca", *signing.split())
    path = directory / name
    path.write_text((directory / "new.crt").read_text() + (directory / "new.key").read_text())
    return path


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
