"""The content of a bundle's file decides whether it matters. Shapes are crossed with names and containers."""

import base64
import json
import re
from contextlib import suppress
from itertools import product

import pytest
import yaml
from audit_helpers import audit, audit_excerpt, two_nodes
from audit_objects import as_list, budget, container, node, workload, write_dump
from test_audit_uncollected import packed

from seatrial import WrongUsage
from seatrial.audit.dump.sources import read_dump

pytestmark = pytest.mark.slow

POD = two_nodes()[-1]
BUDGET = budget("web", {"app": "web"}, minAvailable=1)
SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}}
LONGHORN_NODE = {"apiVersion": "longhorn.io/v1beta2", "kind": "Node", "metadata": {"name": "c"}}


def without_kind(item):
    return {key: value for key, value in item.items() if key not in {"apiVersion", "kind"}}


def page(items, position="eyJ2IjoxfQ", **fields):
    return as_list(items) | {"metadata": {"continue": position}} | fields


UNRELATED = {
    "null": None,
    "empty mapping": {},
    "nested arrays": [["one", "two"]],
    "counts": {"running": 3, "errors": 0},
    "numbers as items": {"items": [1, 2]},
    "report": {"metadata": {"version": 1}, "results": []},
    "kind that is a mapping": {"kind": {"Pod": 3}},
    "references": [{"apiVersion": "v1", "kind": "Pod", "name": "web-0"}],
    "role binding": [{"metadata": {"name": "r"}, "subjects": [{"kind": "ServiceAccount", "name": "s"}]}],
    "event": [{"metadata": {"name": "e"}, "involvedObject": {"kind": "Pod", "name": "web-0"}}],
    "wrapped secret": {"result": SECRET},
    "wrapped custom node": {"result": LONGHORN_NODE},
    "page of secrets": page([SECRET]),
    "typed page of secrets": page([without_kind(SECRET)], kind="SecretList"),
    "empty page of secrets": page([], kind="SecretList"),
    "page of custom nodes": page([LONGHORN_NODE]),
    "empty list of Rancher": page([], "null"),
}
UNREADABLE = {
    "page": page([POD]),
    "mixed page": page([SECRET, BUDGET]),
    "page without kinds": page([without_kind(POD)]),
    "typed page": page([without_kind(POD)], kind="PodList"),
    "empty typed page": page([], kind="PodList"),
    "wrapped": {"result": [BUDGET]},
    "wrapped beside metadata": {"metadata": {"version": 1}, "results": [node("c")]},
    "wrapped without a kind": {"result": without_kind(BUDGET)},
    "budget without a kind": [without_kind(BUDGET)],
    "wrapped under a name": {"metadata": {"name": "bundle"}, "objects": [BUDGET]},
    "wrapped under two names": {"metadata": {"name": "a"}, "data": {"metadata": {"name": "b"}, "pod": POD}},
    "after other data": [["one"], POD],
}
RECOGNIZED = {
    "null",
    "nested arrays",
    "typed page of secrets",
    "empty page of secrets",
    "empty list of Rancher",
}
STEMS = ["more", "pods", "nodes/a", "config/namespaces_with_uids", "cluster-resources/jobs/shop", "services"]
FORMATS = {"json": json.dumps, "yaml": yaml.safe_dump}
CONTAINERS = ["{}", "{}.gz -", "nodes/a.zip {}", "pods.tar.gz {}"]


def is_harmless(directory, nesting, text):
    """Return whether a directory with one file neither is refused, prevents a pass, nor yields objects."""
    names = nesting.split()
    path = directory / names[0]
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(packed(names, text.encode()))
    try:
        dump = read_dump([directory])
    except WrongUsage as error:
        if path.name not in str(error):
            raise
        return False
    finally:
        path.unlink()
    return not (dump.is_damaged or any(dump.objects.values()))


def outcomes(directory, value):
    """Return where a value is harmless, and where it is not."""
    found = {True: [], False: []}
    for stem, suffix, form in product(STEMS, FORMATS, CONTAINERS):
        nesting = form.format(f"{stem}.{suffix}")
        found[is_harmless(directory, nesting, FORMATS[suffix](value))].append(nesting)
    return found


@pytest.mark.parametrize("shape", UNRELATED)
def test_unrelated_data_is_harmless_unless_its_path_promises_objects(tmp_path, shape):
    suspects = outcomes(tmp_path, UNRELATED[shape])[False]
    assert [] == [nesting for nesting in suspects if shape in RECOGNIZED or is_neutral(nesting)]


def is_neutral(nesting):
    return "more." in nesting and not nesting.startswith("pods")


@pytest.mark.parametrize("shape", UNRELATED)
def test_a_name_alone_causes_no_refusal(tmp_path, shape):
    (tmp_path / "pdb.json").write_text(json.dumps(UNRELATED[shape]))
    assert not any(read_dump([tmp_path]).objects.values())


MESSAGES = [
    "net/http: TLS handshake timeout",
    "unexpected EOF",
    "Killed",
    "503",
    "請稍後再試",
    json.dumps(as_list([BUDGET])),
]
ENVELOPES = {
    "text": lambda text: f"Output: {text}",
    "string": json.dumps,
    "base64": lambda text: base64.b64encode(text.encode()).decode(),
    "page": lambda text: f"<html><title>{text}</title></html>",
    "mapping": lambda text: json.dumps({"message": text, "code": 503}),
    "mapping with a kind": lambda text: json.dumps({"kind": "Problem", "message": text}),
    "mapping with a name": lambda text: json.dumps({"metadata": {"name": "result"}, "data": text}),
    "empty list": lambda text: json.dumps({"items": [], "error": text}),
    "array": lambda text: json.dumps([text]),
    "records": lambda text: json.dumps([{"message": text}]),
    "after an empty list": lambda text: f"[]\n{json.dumps(text)}",
}
PROMISING = [
    "pdb.json",
    "pdb.txt",
    "pdb-shop.yaml",
    "get-pdb.out",
    "quota.json",
    "pdb/shop/web.yaml",
    "poddisruptionbudgets.yaml",
    "cluster-resources/pods/shop.json",
    "pdb.json.gz -",
    "more.zip pdb.json",
    "pdb.zip output",
]


@pytest.mark.parametrize("envelope", [None, *ENVELOPES])
def test_unknown_content_in_place_of_objects_is_noticed(tmp_path, envelope):
    texts = map(ENVELOPES[envelope], MESSAGES) if envelope else MESSAGES
    assert [] == [case for case in product(PROMISING, texts) if is_harmless(tmp_path, *case)]


def test_the_configuration_of_a_tool_is_recognized(tmp_path):
    text = "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: [web.yaml]\n"
    assert is_harmless(tmp_path, "deployments/kustomization.yaml", text)


def test_a_page_of_a_mixed_list_may_precede_the_promised_kind(tmp_path):
    assert [] == [name for name in PROMISING if is_harmless(tmp_path, name, json.dumps(page([SECRET])))]


def test_a_named_wrapper_is_not_read_as_the_kind_in_its_path(tmp_path):
    (tmp_path / "pdbs.json").write_text(json.dumps(UNREADABLE["wrapped under a name"]))
    with pytest.raises(WrongUsage, match="objects with a kind"):
        read_dump([tmp_path])


@pytest.mark.parametrize("byte", [b"\0", b"\xff"])
@pytest.mark.parametrize("suffix", FORMATS)
def test_list_with_an_overwritten_head_is_noticed(tmp_path, suffix, byte):
    data = FORMATS[suffix](as_list([BUDGET])).encode()
    for length in range(1, len(data) + 1):
        (tmp_path / f"more.{suffix}").write_bytes(byte * length + data[length:])
        with suppress(WrongUsage):
            assert read_dump([tmp_path]).is_damaged, length


@pytest.mark.parametrize("shape", UNREADABLE)
def test_unreadable_objects_are_noticed_under_any_name(tmp_path, shape):
    assert [] == outcomes(tmp_path, UNREADABLE[shape])[True]


# An archive hands its text to the same reader, whatever the format.
@pytest.mark.parametrize(("suffix", "form"), [*(("json", form) for form in CONTAINERS), ("yaml", "{}")])
def test_list_that_is_cut_anywhere_is_noticed(tmp_path, suffix, form):
    """Under another name, it is noticed once the text shows its kind."""
    text = FORMATS[suffix](as_list([BUDGET])).rstrip()
    shown = text.index("PodDisruptionBudget") + len("PodDisruptionBudget")
    for stem, start in (("pdb", 0), ("more", shown)):
        nesting = form.format(f"{stem}.{suffix}")
        assert [] == [end for end in range(start, len(text)) if is_harmless(tmp_path, nesting, text[:end])]


def test_cut_list_without_kinds_is_noticed_by_its_fields(tmp_path):
    assert not is_harmless(tmp_path, "more.json", json.dumps([without_kind(POD)]).removesuffix("}]"))


def test_objects_without_a_kind_are_not_read_as_the_kind_in_their_path(tmp_path):
    (tmp_path / "services.json").write_text(json.dumps([without_kind(BUDGET)]))
    with pytest.raises(WrongUsage, match="objects with a kind"):
        read_dump([tmp_path])


@pytest.mark.parametrize(
    "nesting",
    ["nodes/a.zip a/logs/kernel.log", "pods.zip notes.txt", "more.tar.gz a", "node-os.txt", "more.gz -"],
)
def test_unrelated_text_is_harmless(tmp_path, nesting):
    assert is_harmless(tmp_path, nesting, "Linux version 6.1 (Debian)\n")


@pytest.mark.parametrize("content", [b"", b"PK", b"\xff\x01 not an archive", b"\x1f\x8b\x08"])
def test_damaged_archive_may_hold_objects(tmp_path, content):
    (tmp_path / "more.zip").write_bytes(content)
    assert read_dump([tmp_path]).is_damaged


def test_page_of_another_kind_may_be_named_as_a_dump(tmp_path):
    (tmp_path / "secrets.json").write_text(json.dumps(page([SECRET])))
    assert audit_excerpt(write_dump(tmp_path, two_nodes()), tmp_path / "secrets.json", drain="a")


@pytest.mark.parametrize("spelling", ["{}.0", "{}e+00", "{}0E-1"])
@pytest.mark.parametrize("suffix", FORMATS)
def test_every_integer_may_be_written_as_a_float(tmp_path, suffix, spelling):
    spec = {"priority": 2000000000, "containers": [container(ports=[{"hostPort": 80}])]}
    objects = [node("a"), node("b"), node("c"), *workload("web", ["a", "b"], **spec), BUDGET]
    expected = audit(tmp_path, objects).as_json()
    text = FORMATS[suffix](json.loads(json.dumps(objects)))
    (tmp_path / "floats").write_text(re.sub(r"(?<=: )\d+", lambda match: spelling.format(match[0]), text))
    assert expected == audit_excerpt(tmp_path / "floats").as_json()


@pytest.mark.parametrize("number", ["1.5", "1e-1", "1e999", "NaN", "1/1"])
def test_other_number_is_not_an_integer(tmp_path, number):
    with pytest.raises(WrongUsage, match="priority must be an integer"):
        audit(tmp_path, two_nodes(priority=number))


@pytest.mark.parametrize("group", ["", "null"], ids=["kubectl", "Rancher"])
def test_webhook_for_the_core_group(tmp_path, group):
    rule = {"operations": ["CREATE"], "apiGroups": [group], "apiVersions": ["v1"], "resources": ["pods"]}
    hook = {"name": "gate", "rules": [rule], "clientConfig": {"url": "https://gate.example"}}
    gate = {"kind": "ValidatingWebhookConfiguration", "metadata": {"name": "gate"}, "webhooks": [hook]}
    assert "undetermined" == audit(tmp_path, [*two_nodes(), gate], drain="a").verdict


def test_only_node_has_the_image_that_it_runs(tmp_path):
    objects = [node("a"), *workload("web", ["a"], containers=[container(imagePullPolicy="Never")])]
    assert audit(tmp_path, objects)
    assert audit(tmp_path, objects, accept="pod.containers.imagePullPolicy")
    assert "undetermined" == audit(tmp_path, objects, rolling=True, surge=True).verdict
    assert "undetermined" == audit(tmp_path, [*objects, node("b")], rolling=True).verdict
