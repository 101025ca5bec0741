"""The forms that a dump can take, and the errors for anything else."""

import gzip
import io
import json
import re
import shutil
import sys

import pytest
import yaml
from audit_helpers import audit, audit_excerpt, case_of, find, two_nodes
from audit_objects import as_list, budget, container, node, pod, workload, write_dump
from console import assert_usage_error, run_in_process

from seatrial import WrongUsage
from seatrial.audit.dump import reader
from seatrial.manifests import documents
from seatrial.manifests.quantity import thousandths

pytestmark = pytest.mark.slow

OBJECTS = [node("a"), node("b"), *workload("web", ["a", "b"], containers=[container(3)])]


def typed_lists(objects):
    """Return lists as the API serves them: their items have no kind."""
    for kind in dict.fromkeys(item["kind"] for item in objects):
        items = [item for item in objects if item["kind"] == kind]
        bare = [{key: item[key] for key in ("metadata", "spec", "status")} for item in items]
        yield {"kind": f"{kind}List", "apiVersion": items[0]["apiVersion"], "items": bare}


FORMS = {
    "YAML list": yaml.safe_dump(as_list(OBJECTS)),
    "YAML documents": f"---\n{yaml.safe_dump_all(OBJECTS)}---\n",
    "YAML in flow style": yaml.safe_dump(as_list(OBJECTS), default_flow_style=True),
    "JSON documents": "\n".join(map(json.dumps, OBJECTS)),
    "JSON array": json.dumps(OBJECTS),
    "typed lists": "".join(map(json.dumps, typed_lists(OBJECTS))),
    "reversed": json.dumps(as_list(OBJECTS[::-1])),
    "repeated": json.dumps(as_list(OBJECTS * 2)),
    "unknown kinds": json.dumps([
        *OBJECTS,
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": 7},
        {"apiVersion": "longhorn.io/v1beta2", "kind": "Node", "metadata": {"name": "c"}},
    ]),
}  # fmt: skip


@pytest.fixture(scope="module")
def expected(tmp_path_factory):
    report = audit(tmp_path_factory.mktemp("plain"), OBJECTS, drain="a")
    assert "violated" == report.verdict
    return report.as_json()


@pytest.mark.parametrize("form", FORMS)
def test_form(tmp_path, expected, form):
    (tmp_path / "dump").write_text(FORMS[form], encoding="utf-8")
    assert expected == audit_excerpt(tmp_path / "dump", drain="a").as_json()


@pytest.mark.parametrize("form", ["YAML list", "JSON array"])
@pytest.mark.parametrize(
    ("encoding", "mark"),
    [("utf-8", ""), ("utf-8", "\ufeff"), ("utf-16-le", "\ufeff"), ("utf-16-be", "\ufeff")],
)
def test_encoding(tmp_path, expected, form, encoding, mark):
    (tmp_path / "dump").write_bytes((mark + FORMS[form]).replace("\n", "\r\n").encode(encoding))
    assert expected == audit_excerpt(tmp_path / "dump", drain="a").as_json()


OTHER_UNICODE = ["utf-16-le", "utf-16-be", "utf-32", "utf-32-be"]


@pytest.mark.parametrize("form", ["YAML list", "JSON array"])
@pytest.mark.parametrize("encoding", OTHER_UNICODE)
def test_other_unicode_is_refused(tmp_path, form, encoding):
    (tmp_path / "dump").write_bytes(FORMS[form].encode(encoding))
    with pytest.raises(WrongUsage, match="without a byte order mark; save it as UTF-8"):
        audit_excerpt(tmp_path / "dump", drain="a")


@pytest.mark.parametrize("name", ["pdb.yaml", "extra.json", "notes.txt", "extra", "collect.log", "extra.gz"])
@pytest.mark.parametrize("encoding", OTHER_UNICODE)
@pytest.mark.parametrize("is_archive", [False, True])
def test_other_unicode_in_a_bundle_is_not_skipped(tmp_path, capsys, name, encoding, is_archive):
    bundle = tmp_path / "bundle"
    bundle.mkdir()
    write_dump(bundle, two_nodes())
    data = yaml.safe_dump(as_list([budget("web", {"app": "web"}, minAvailable=1)])).encode(encoding)
    (bundle / name).write_bytes(gzip.compress(data) if name.endswith(".gz") else data)
    source = shutil.make_archive(bundle, "gztar", bundle) if is_archive else bundle
    result = run_in_process(capsys, "audit", source, "--drain", "a")
    assert result.code in {2, 20}
    assert name in result.out + result.err
    assert re.search(
        "save it as UTF-8|unpack, convert or remove it", " ".join((result.out + result.err).split())
    )


def test_several_files(tmp_path, expected):
    files = [write_dump(tmp_path, [item], f"{index}.json") for index, item in enumerate(OBJECTS)]
    assert expected == audit_excerpt(*files, drain="a").as_json()


@pytest.mark.parametrize("arguments", [(), ("-",)])
def test_standard_input(capsys, monkeypatch, expected, arguments):
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(FORMS["YAML list"].encode("utf-16"))))
    result = run_in_process(
        capsys, "audit", *arguments, "--drain", "a", "--format", "json", "--accept", "dump:partial"
    )
    assert json.loads(json.dumps(expected)) == result.json


def test_yaml_label_that_looks_like_a_boolean_stays_text(tmp_path):
    objects = two_nodes(nodeSelector={"spot": "no"})
    find(objects, "Node", "b")["metadata"]["labels"]["spot"] = "off"
    text = yaml.safe_dump(objects).replace("'no'", "no").replace("'off'", "off")
    (tmp_path / "dump").write_text(text, encoding="utf-8")
    assert "violated" == audit_excerpt(tmp_path / "dump", drain="a").verdict


QUANTITIES = {
    "0": 0, "2": 2000, "+2": 2000, "2.": 2000, ".5": 500, "0.1": 100, "250m": 250, "1500u": 2, "1n": 1,
    "1k": 10**6, "1M": 10**9, "1G": 10**12, "1T": 10**15, "1P": 10**18, "1E": 10**21,
    "1.5Ki": 1_536_000, **{f"1{letter}i": 1000 * 1024**power for power, letter in enumerate("KMGTPE", 1)},
    "12e6": 12 * 10**9, "1E3": 10**6, "1e+3": 10**6, "5e-1": 500,
    **dict.fromkeys(("", "m", "1K", "1ki", "1GB", "1 Gi", "-1", "1e", "1e3Ki", "0x10", "NaN", "\u0661")),
}  # fmt: skip


def test_every_quantity_spelling():
    assert QUANTITIES == {text: thousandths(text) for text in QUANTITIES}


def sidecar(cpu):
    return container(cpu, restartPolicy="Always")


@pytest.mark.parametrize(
    ("spec", "millicores"),
    [
        ({"containers": [container("0.1"), container("200m")]}, 300),
        ({"containers": [{"resources": {"requests": {"cpu": 0.3}}}]}, 300),
        ({"containers": [{"resources": {"limits": {"cpu": 2}}}]}, 2000),
        ({"containers": [{"resources": {"limits": {"cpu": 2}, "requests": {"cpu": 1}}}]}, 1000),
        ({"initContainers": [container(3), container(2)]}, 3000),
        ({"initContainers": [sidecar(2)]}, 3000),
        ({"initContainers": [sidecar(1), container(3)]}, 4000),
        ({"initContainers": [container(3), sidecar(1)]}, 3000),
        ({"overhead": {"cpu": "250m"}}, 1250),
        ({"resources": {"requests": {"cpu": 2}}}, 2000),
    ],
)
def test_pod_needs_exactly_its_effective_request(tmp_path, spec, millicores):
    verdicts = [
        audit(
            tmp_path, [node("a"), node("b", cpu=f"{room}m"), *workload("web", ["a"], **spec)], drain="a"
        ).verdict
        for room in (millicores, millicores - 1)
    ]
    assert ["holds", "violated"] == verdicts


def test_resource_that_a_node_lacks(tmp_path):
    objects = two_nodes(containers=[{"resources": {"limits": {"example.com/gpu": 1}}}])
    assert "never" == case_of(tmp_path, objects, drain="a").workloads["default/web"].recovery


def test_finished_pod_takes_no_room(tmp_path):
    finished = pod("done", "b", containers=[container(4)]) | {"status": {"phase": "Succeeded"}}
    assert audit(tmp_path, [*two_nodes(), finished], drain="a")


def dump_with(item):
    return json.dumps([*OBJECTS, item]).encode()


MALFORMED = {
    "empty": (b"", "is empty"),
    "cut short": (json.dumps(as_list(OBJECTS)).encode()[:-30], "not valid JSON at line 1"),
    "bad YAML": (b"kind: Node\n  name: [", "at line 2"),
    "binary": (b"\x1f\x8b\x08\xff\xfe", "decompress it"),
    "zip": (b"PK\x03\x04\xff", "not as .tar.gz; unpack it"),
    "xz": (b"\xfd7zXZ\0", "not as .tar.gz; unpack it"),
    "table": (b"NAME STATUS\na Ready\n", "something other than Kubernetes objects"),
    "no nodes": (json.dumps(OBJECTS[2:]).encode(), "no nodes"),
    "no name": (b'{"kind": "Node"}', "without a name"),
    "deep JSON": (b"[" * 1_000_000, "nested too deeply"),
    "deep YAML": (b"a: " + b"[" * 300 + b"]" * 300, "not valid"),
    "one page": (b'{"kind": "List", "metadata": {"continue": "x"}, "items": []}', "only one page"),
    "quantity": (json.dumps([node("a", cpu="lots")]).encode(), "allocatable.cpu must be a quantity"),
    "type": (json.dumps([node("a", taints="none")]).encode(), "taints must be a list"),
    "Latin-1": ("kind: Nöde".encode("latin-1"), "is not UTF-8 or UTF-16 text"),
    "integer": (dump_with(pod("p", "a", priority="high")), "priority must be an integer"),
    "flag": (dump_with(node("c", unschedulable="maybe")), "unschedulable must be true or false"),
    "time": (dump_with(pod("p", "a") | {"status": {"startTime": "noon"}}), "startTime must be a time"),
    "choice": (
        dump_with(budget("b", {}, selector={"matchExpressions": [{"key": "k", "operator": "Near"}]})),
        "operator must be one of In, NotIn",
    ),
    "object": (dump_with(node("c") | {"spec": "none"}), "spec must be an object"),
    "single value": (dump_with(pod("p", ["a", "b"])), "nodeName must be a single value"),
    "percentage": (dump_with(budget("b", {}, minAvailable="most")), "must be a number or a percentage"),
    "two clusters": (dump_with(node("a") | {"metadata": {"name": "a", "uid": "2"}}), "a second node named a"),
    "name with a line break": (json.dumps([node("a\nb", taints="none")]).encode(), "taints must be a list"),
}


@pytest.mark.parametrize("name", MALFORMED)
def test_malformed_dump(capsys, tmp_path, name):
    content, fragment = MALFORMED[name]
    (tmp_path / "dump").write_bytes(content)
    assert_usage_error(run_in_process(capsys, "audit", tmp_path / "dump"), fragment)


def test_unreadable_dump(capsys, tmp_path):
    assert_usage_error(run_in_process(capsys, "audit", tmp_path / "absent"), "cannot be read")
    assert_usage_error(run_in_process(capsys, "audit", tmp_path), "there are no nodes")


@pytest.mark.parametrize("source", [".", "nodes.json", "all.txt"])
def test_the_old_layout_of_cluster_info_is_named(capsys, tmp_path, source):
    nodes = {"selfLink": "/api/v1/nodes", "Items": [{"name": "a", "Spec": {}, "Status": {}}]}
    pods = {"selfLink": "/api/v1/namespaces/default/pods", "Items": None}
    (tmp_path / "nodes.json").write_text(json.dumps(nodes), encoding="utf-8")
    (tmp_path / "all.txt").write_text(f"{json.dumps(nodes)}\n{json.dumps(pods)}", encoding="utf-8")
    assert_usage_error(run_in_process(capsys, "audit", tmp_path / source), "capitalized fields such as Items")


@pytest.mark.parametrize("content", ["", "{}", "[]", "not a list", '{"members": 1}', "+--+\n| ID |\n"])
def test_malformed_member_list(capsys, tmp_path, content):
    (tmp_path / "members").write_text(content, encoding="utf-8")
    arguments = (write_dump(tmp_path, OBJECTS), "--etcd-members", tmp_path / "members")
    assert_usage_error(run_in_process(capsys, "audit", *arguments), "members")


def test_size_limit(capsys, monkeypatch, tmp_path):
    dump = write_dump(tmp_path, OBJECTS)
    monkeypatch.setattr(documents, "MAX_BYTES", dump.stat().st_size)
    assert 12 == run_in_process(capsys, "audit", dump).code
    monkeypatch.setattr(documents, "MAX_BYTES", dump.stat().st_size - 1)
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(dump.read_bytes())))
    for source in (dump, "-"):
        assert_usage_error(run_in_process(capsys, "audit", source), "is larger than")


def test_node_limit(capsys, monkeypatch, tmp_path):
    monkeypatch.setattr(reader, "MAX_NODES", 1)
    assert_usage_error(run_in_process(capsys, "audit", write_dump(tmp_path, OBJECTS)), "more than 1 nodes")


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"max_states": 0}, "invalid max_states: 0"),
        ({"lose": ["a", "b"], "rolling": True}, "every node is lost, not ready or cordoned"),
    ],
)
def test_invalid_options(tmp_path, options, message):
    with pytest.raises(WrongUsage, match=message):
        audit(tmp_path, OBJECTS, **options)
