"""A minimal client of the Kubernetes API."""

import http.client
import json
import ssl
import threading
from http import HTTPStatus
from pathlib import Path

from conformance.manifests import Json
from conformance.processes import HOST
from conformance.waiting import SpoiledError, pause

NO_ANSWER = 0
"""The status of a request that timed out or could not connect."""


def collection_path(api_version: str, kind: str, namespace: str | None = None) -> str:
    group = "/api/v1" if api_version == "v1" else f"/apis/{api_version}"
    scope = f"/namespaces/{namespace}" if namespace else ""
    return f"{group}{scope}/{kind.lower()}{'es' if kind.endswith('s') else 's'}"


def pod_path(pod: Json) -> str:
    return f"/api/v1/namespaces/{pod['metadata']['namespace']}/pods/{pod['metadata']['name']}"


class Api:
    """Keeps one connection per thread. With an empty token, it sends none."""

    def __init__(
        self,
        port: int,
        certificate: Path,
        token: str,
        *,
        host: str = HOST,
        source: str = HOST,
        timeout: float = 4,
        identity: Path | None = None,
        verify: bool = True,
    ) -> None:
        # The timeout is short, so that an etcd election delays a heartbeat by less than the grace period.
        self._timeout = timeout
        self._host = host
        self._source = source
        self._port = port
        self._tls = ssl.create_default_context(cafile=certificate)
        if identity:
            self._tls.load_cert_chain(identity)
        if not verify:
            self._tls.check_hostname = False
            self._tls.verify_mode = ssl.CERT_NONE
        self._token = token
        self._connections: dict[int, http.client.HTTPSConnection] = {}

    def attempt(self, method: str, path: str, body: Json | None = None) -> tuple[int, Json]:
        """Send a request once, and return the status and the answer."""
        thread = threading.get_ident()
        if thread not in self._connections:
            self._connections[thread] = http.client.HTTPSConnection(
                self._host,
                self._port,
                context=self._tls,
                timeout=self._timeout,
                source_address=(self._source, 0),
            )
        connection = self._connections[thread]
        encoding = "merge-patch+json" if method == "PATCH" else "json"
        headers = {"Content-Type": f"application/{encoding}"}
        if self._token:
            headers["Authorization"] = f"Bearer {self._token}"
        try:
            connection.request(method, path, None if body is None else json.dumps(body), headers)
            response = connection.getresponse()
            text = response.read().decode()
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            return NO_ANSWER, {"message": str(error), "timeout": isinstance(error, TimeoutError)}
        return response.status, json.loads(text) if text.startswith("{") else {"message": text}

    def request(self, method: str, path: str, body: Json | None = None) -> Json:
        """Send a request, and repeat it while the server is unavailable."""
        for attempt in range(8):
            status, answer = self.attempt(method, path, body)
            created_by_earlier_attempt = attempt and method == "POST" and status == HTTPStatus.CONFLICT
            if HTTPStatus.OK <= status < HTTPStatus.MULTIPLE_CHOICES or created_by_earlier_attempt:
                return answer
            if NO_ANSWER < status < HTTPStatus.TOO_MANY_REQUESTS:
                break
            pause(1)
        raise SpoiledError(f"{method} {path}: {status} {answer.get('message')}")

    def create(self, manifest: Json) -> Json:
        namespace = manifest["metadata"].get("namespace")
        return self.request(
            "POST", collection_path(manifest["apiVersion"], manifest["kind"], namespace), manifest
        )

    def delete(self, manifest: Json) -> None:
        metadata = manifest["metadata"]
        collection = collection_path(manifest["apiVersion"], manifest["kind"], metadata.get("namespace"))
        self.request("DELETE", f"{collection}/{metadata['name']}")

    def items(self, api_version: str, kind: str) -> list[Json]:
        """List the objects of a kind in all namespaces."""
        listed = self.request("GET", collection_path(api_version, kind))["items"]
        return [{"kind": kind, **item} for item in listed]

    def close(self) -> None:
        for connection in self._connections.values():
            connection.close()
