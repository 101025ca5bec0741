"""API server mutants: bugs in authentication, authorization, preconditions and watches."""

from seatrial.core.process import ProcessId
from seatrial.core.rule import mutant
from seatrial.model.kubernetes.api.data import Item
from seatrial.model.kubernetes.api.objects import Identity, Pod, Role
from seatrial.model.kubernetes.api.requests import Request
from seatrial.model.kubernetes.rules import Kubernetes


@mutant(
    "one-certificate-for-all",
    cites="Kubernetes documentation, PKI certificates and requirements: system:masters; Authenticating",
)
class OneCertificateForAll(Kubernetes):
    """All clients share the admin certificate, so a kubelet can delete another node's pods."""

    def authenticate_client(self, process: ProcessId) -> Identity:
        return Identity(process, Role.USER)


@mutant("no-authoriser", cites="Kubernetes documentation, Authorization, AlwaysAllow")
class NoAuthoriser(Kubernetes):
    """Every request is authorized, so a kubelet can modify another node's pods."""

    def authorize_request(self, client: Identity, request: Request) -> bool:
        return True


@mutant("bind-without-precondition", cites="Kubernetes documentation, Binding")
class BindWithoutPrecondition(Kubernetes):
    """A pod is bound again although it has a node."""

    def may_bind(self, pod: Pod) -> bool:
        return True


@mutant(
    "remove-without-kubelet",
    cites="Kubernetes documentation, Pod lifecycle, Termination of pods; "
    "the risk is described in kubernetes/kubernetes#54368, PR#35235",
)
class RemoveWithoutKubelet(Kubernetes):
    """A deleted pod is removed at once, without waiting for its kubelet."""

    def deletes_immediately(self, pod: Pod, *, force: bool) -> bool:
        return True


@mutant(
    "take-name-for-pod",
    cites="kubernetes/kubernetes#25169, PR#25224; the risk is described in kubernetes/kubernetes#29522",
)
class TakeNameForPod(Kubernetes):
    """The UID is ignored, so a request applies to a later pod with the same name."""

    def is_same_pod(self, uid: int, pod: Pod) -> bool:
        return True


@mutant("last-write-wins", cites="Kubernetes API conventions, Concurrency control and consistency")
class LastWriteWins(Kubernetes):
    """An update ignores the resource version and overwrites concurrent writes."""

    def revision_matches(self, expected: int, actual: int) -> bool:
        return True


@mutant("create-over", cites="Kubernetes documentation, Object names and IDs")
class CreateOver(Kubernetes):
    """Creating an object replaces an existing one of the same name."""

    def name_is_free(self, item: Item | None) -> bool:
        return True


@mutant("watch-skips-one", cites="etcd documentation, Watch: start_revision is included")
class WatchSkipsOne(Kubernetes):
    """A watch begins one revision too late, and misses an event."""

    def should_send_event(self, revision: int, seen: int) -> bool:
        return revision > seen + 1
