"""The output of ``kubectl cluster-info dump``, and the directories of support bundles."""

import gzip
import io
import json
import os
import tarfile
import zipfile
from copy import deepcopy

import pytest
import yaml
from audit_helpers import audit, audit_excerpt, summary, two_nodes
from audit_objects import as_list, budget, container, node, workload, write_dump
from console import assert_usage_error, run_in_process

from seatrial import WrongUsage
from seatrial.audit.dump.sources import read_dump
from seatrial.manifests import documents
from seatrial.manifests.objects import GROUPS

pytestmark = pytest.mark.slow

MARKER = "hunter2"
OBJECTS = [node("a"), node("b"), *workload("web", ["a", "b"], containers=[container(3)])]
LOG = f'{{"kind": "Node", "metadata": {{"name": "{MARKER}"}}}}\n\xff\xfe unfinished'


def bare(kind):
    """Return the items of a kind as the API lists them: with a uid, and without their kind."""
    items = deepcopy([item for item in OBJECTS if item["kind"] == kind])
    return [
        {"metadata": item["metadata"] | {"uid": "1"}, "spec": item["spec"], "status": item["status"]}
        for item in items
    ]


def listing(kind):
    return {
        "kind": f"{kind}List",
        "apiVersion": "apps/v1" if kind == "ReplicaSet" else "v1",
        "items": bare(kind),
    }


def stream(serialize=json.dumps):
    subject = "logs for container main of pod default/web-0 ===="
    parts = [
        serialize(listing("Node")),
        serialize(listing("Pod")),
        f"==== START {subject}",
        f"{LOG}==== END {subject}",
    ]
    return "\n".join([*parts, serialize(listing("ReplicaSet")), "Cluster info dumped to standard output\n"])


def write(directory, files):
    for name, content in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(
            content if isinstance(content, str) else json.dumps(content), encoding="utf-8"
        )
    return directory


def assert_is_read(source):
    report = audit_excerpt(source, drain="a")
    assert (1, 1, "never") == summary(report.cases[0].workloads["default/web"])
    assert MARKER not in json.dumps(report.as_json())
    return str(report)


@pytest.mark.parametrize(
    "serialize", [json.dumps, lambda value: f"---\n{yaml.safe_dump(value)}"], ids=["JSON", "YAML"]
)
@pytest.mark.parametrize(("encoding", "newline"), [("latin-1", "\n"), ("utf-16", "\r\n")])
def test_stream_with_logs(tmp_path, serialize, encoding, newline):
    (tmp_path / "dump").write_text(stream(serialize), encoding=encoding, newline=newline)
    assert "2 nodes" in assert_is_read(tmp_path / "dump")


def test_stream_that_ends_inside_a_log_cannot_pass(tmp_path):
    write(tmp_path, {"dump": stream().partition("==== END")[0]})
    report = audit_excerpt(tmp_path / "dump", lose="b")
    assert "ends inside a log" in " ".join(str(report).split())
    assert not report


CLUSTER_INFO = {
    "nodes.json": listing("Node"),
    "default/pods.json": listing("Pod"),
    "default/replicasets.json": listing("ReplicaSet"),
    "default/web-0/logs.txt": LOG,
}
BUNDLE = {
    "cluster-resources/nodes.json": bare("Node"),
    "cluster-resources/pods/default.json": bare("Pod"),
    "cluster-resources/pods/empty.json": "null",
    "cluster-resources/replicasets/default.json": bare("ReplicaSet"),
    "cluster-resources/auth-cani-list/jobs.json": [{"verbs": ["get"]}],
}


@pytest.mark.parametrize("files", [CLUSTER_INFO, BUNDLE], ids=["cluster-info", "bundle"])
def test_directory(tmp_path, files):
    assert "Skipped 1 unrelated file" in assert_is_read(write(tmp_path, files))


def test_a_file_that_prevents_a_pass_is_not_called_unrelated(tmp_path):
    table = (
        "NAMESPACE   NAME   MIN AVAILABLE   MAX UNAVAILABLE   ALLOWED DISRUPTIONS\nshop   web   1   N/A   0\n"
    )
    report = str(audit_excerpt(write(tmp_path, CLUSTER_INFO | {"extra.txt": table})))
    assert "extra.txt lists" in " ".join(report.split())
    assert "Skipped 1 unrelated file" in report


def test_unrelated_files_are_skipped_with_a_note(tmp_path):
    unrelated = {
        "version.json": {"major": MARKER},
        "notes.txt": f"{MARKER}: [",
        "definitions.json": [{"spec": {"names": {"kind": "Backup"}, "example": {"kind": "Pod"}}}],
        "cluster-resources/custom-resources/jobs.example.com/default.yaml": "- kind: Job\n  ip: ***HIDDEN***",
        "deploy-site.yaml": "hosts: all",
        "pods.txt": "No resources found",
        "chart/service-values.yaml": "port: 80",
        "secret.json": {"kind": "Secret", "stringData": {"key": MARKER}},
        "manifest.json": workload("web", "aaaa")[0],
    }
    write(tmp_path, CLUSTER_INFO | unrelated)
    assert "Skipped 10 unrelated files" in assert_is_read(tmp_path)


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="needs pipes and links")
def test_pipes_and_linked_directories_are_not_read(tmp_path):
    write(tmp_path, CLUSTER_INFO)
    os.mkfifo(tmp_path / "pipe")
    (tmp_path / "loop").symlink_to(tmp_path)
    assert "Skipped 3 unrelated files" in assert_is_read(tmp_path)
    (tmp_path / "pdb.json").symlink_to(tmp_path / "absent")
    with pytest.raises(WrongUsage, match="is a link"):
        audit_excerpt(tmp_path)


@pytest.mark.parametrize(
    ("name", "content"),
    [("shop/pods.json", ""), ("more.json", json.dumps([{"kind": "ConfigMap"}, listing("Pod")])[:-9])],
)
def test_damaged_part_of_a_directory_is_an_error(capsys, tmp_path, name, content):
    write(tmp_path, CLUSTER_INFO | {name: content})
    assert_usage_error(run_in_process(capsys, "audit", tmp_path), name.rpartition("/")[2])


def test_errors_of_a_collector_are_noted(tmp_path):
    write(tmp_path, BUNDLE | {"cluster-resources/pods-errors.json": [MARKER]})
    assert "reported errors in pods-errors.json" in assert_is_read(tmp_path)
    assert "undetermined" == audit_excerpt(tmp_path, rolling=True).verdict
    write(tmp_path, {"cluster-resources/pods-errors.json": "null"})
    assert audit_excerpt(tmp_path, rolling=True)


def test_size_limit_applies_to_a_whole_directory(capsys, monkeypatch, tmp_path):
    write(tmp_path, CLUSTER_INFO)
    monkeypatch.setattr(documents, "MAX_BYTES", max(path.stat().st_size for path in tmp_path.rglob("*.json")))
    assert_usage_error(run_in_process(capsys, "audit", tmp_path), "are larger than")


def test_report_does_not_overwrite_a_file_of_the_directory(capsys, tmp_path):
    write(tmp_path, CLUSTER_INFO)
    assert_usage_error(
        run_in_process(capsys, "audit", tmp_path, "-o", tmp_path / "nodes.json"), "is an input"
    )
    assert_is_read(tmp_path)


def test_complete_dump_gets_no_warning(tmp_path):
    assert "partial" not in str(audit(tmp_path, [*OBJECTS, *workload("dns", "a", namespace="system")]))


def tar_of(extra=()):
    """Return an uncompressed bundle. A file without content is a link."""
    files = {
        f"b/cluster-resources/{kind.lower()}s.json": json.dumps(listing(kind))
        for kind in ("Node", "Pod", "ReplicaSet")
    }
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for name, text in (files | dict(extra)).items():
            member = tarfile.TarInfo(name)
            member.size = len(text)
            member.type = tarfile.REGTYPE if text else tarfile.SYMTYPE
            archive.addfile(member, io.BytesIO(text.encode()))
    return buffer.getvalue()


def test_an_archive_is_read_without_unpacking_it(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    events = "items:\n- involvedObject:\n    apiVersion: v1\n    kind: Pod\n"
    path = tmp_path / "bundle"
    path.write_bytes(gzip.compress(tar_of({"b/a.log": MARKER, "b/b.log": "", "b/my-events.yaml": events})))
    assert "Skipped 3 unrelated files" in assert_is_read(path)
    assert [path] == [*tmp_path.iterdir()]


@pytest.mark.parametrize(
    ("make", "message"),
    [
        (lambda: gzip.compress(tar_of())[:-4], "not a whole"),
        (lambda: gzip.compress(tar_of())[:400], "not a whole"),
        (lambda: gzip.compress(tar_of().replace(b"replicasets.json", b"replicasets.jsom")), "not a whole"),
        (lambda: gzip.compress(tar_of().partition(b"b/cluster-resources/replicasets")[0]), "not a whole"),
        (lambda: gzip.compress(b"{}"), "decompress it"),
        (lambda: gzip.compress(tar_of({"b/pdbs.json": ""})), "pdbs.json in .* is a link"),
        (lambda: gzip.compress(tar_of({"b/pdbs.json": " " * 20_001})), "pdbs.json in .* is larger than"),
        (lambda: gzip.compress(tar_of({"b/a.log": " " * 400_000})), "unpacks to more than"),
    ],
    ids=["checksum", "cut", "header", "cut tar", "no tar", "link", "large file", "large archive"],
)
def test_a_damaged_or_huge_archive_is_refused(tmp_path, monkeypatch, make, message):
    monkeypatch.setattr(documents, "MAX_BYTES", 20_000)
    path = tmp_path / "bundle.tgz"
    path.write_bytes(make())
    with pytest.raises(WrongUsage, match=message):
        audit_excerpt(path)


def test_plain_list_in_a_file_that_is_named_after_its_kind(tmp_path):
    for kind, group in GROUPS.items():
        item = {"apiVersion": f"{group}/v1".removeprefix("/"), "kind": kind, "metadata": {"name": "x"}}
        write_dump(tmp_path, [item], f"{kind.lower()}s.json")
    objects = read_dump([tmp_path]).objects
    assert [] == [kind for kind in GROUPS if not objects[kind]]


@pytest.mark.parametrize(
    "name",
    [
        "poddisruptionbudgets.json",
        "pdb.txt",
        "pdb",
        "pdb.out",
        "pdb.log",
        "pdb.jsonl",
        "pdb.policy",
        "more.txt",
    ],
)
def test_budget_in_a_file_of_its_own_blocks_a_drain(tmp_path, name):
    write_dump(tmp_path, two_nodes())
    write_dump(tmp_path, [budget("web", {"app": "web"}, minAvailable=1)], name)
    assert "blocks" == audit_excerpt(tmp_path, drain="a").cases[0].drain


@pytest.mark.parametrize(
    ("name", "content", "message"),
    [
        ("pdb.json", b"", "is empty"),
        ("poddisruptionbudget.json", b"", "is empty"),
        ("poddisruptionbudgets/shop.yaml", b"", "is empty"),
        ("quota.json", b"error: You must be logged in to the server", "error of kubectl"),
        ("pdb.yaml", b"NAME MIN AVAILABLE\nweb 1", "other than Kubernetes objects"),
        ("pdb.json", b'[{"metadata": {"name": "web"}}]', "other than Kubernetes objects"),
        ("pdbs.json", b'{"kind": "Table", "rows": []}', "holds a table"),
        ("more.json", b'{"kind": "Status", "status": "Failure", "details": {"kind": "jobs"}}', "API server"),
        ("jobs.batch.yaml", b"", "is empty"),
        ("validatingadmissionpolicies.json", b"", "is empty"),
        ("pdb.json", b'{"apiVersion": "v1", "items": [', "not valid JSON"),
        ("pdb.json", b'{"kind": "Status", "status": "Failure"}', "error of the API server"),
        ("poddisruptionbudgets.json.gz", b"\x1f\x8b", "is compressed"),
    ],
)
def test_kind_that_was_not_collected(tmp_path, name, content, message):
    write_dump(tmp_path, two_nodes())
    (tmp_path / name).parent.mkdir(exist_ok=True)
    (tmp_path / name).write_bytes(content)
    with pytest.raises(WrongUsage, match=message):
        audit_excerpt(tmp_path)


BUDGETS = as_list([budget("web", {"app": "web"}, minAvailable=1)])
FORBIDDEN = 'Error from server (Forbidden): User "x" cannot list resource "poddisruptionbudgets"\n'
DAMAGE_THAT_NAMES_A_KIND = {
    "cut": json.dumps(BUDGETS)[:-20],
    "cut kind": yaml.safe_dump(BUDGETS).partition("\nkind: List")[0] + "\nkind: Li",
    "warning": f"Warning: deprecated\n{json.dumps(BUDGETS, indent=1)}",
    "page": json.dumps(BUDGETS | {"metadata": {"continue": "x"}}),
    "forbidden": FORBIDDEN,
    "forbidden JSON": f"{json.dumps(as_list([]))}\n{FORBIDDEN}",
    "forbidden YAML": yaml.safe_dump(as_list([])) + FORBIDDEN,
}
DAMAGE = DAMAGE_THAT_NAMES_A_KIND | {
    "empty": "",
    "logged out": yaml.safe_dump(as_list([])) + "error: You must be logged in to the server\n",
    "timeout": "E0101 12:00:00 memcache.go:265] timeout\n",
    "table": "NAME MIN AVAILABLE\nweb 1\n",
}
PATHS_OF_A_KIND = [
    "pdb.txt",
    "pdb-all.json",
    "support-logs/pdb-all.txt",
    "get_pod-disruption-budgets.out",
    "quota.json",
    "pdb/shop.json",
    "helm/pdb.json",
    "pdb/shop/web.yaml",
    "poddisruptionbudgets.policy/shop",
    "poddisruptionbudgets/shop.json.gz",
]


@pytest.mark.parametrize("damage", DAMAGE)
def test_damage_is_refused_by_path_or_by_content(tmp_path, damage):
    others = (
        ["more.json", "more.txt", "host-collectors/more.txt"] if damage in DAMAGE_THAT_NAMES_A_KIND else []
    )
    archive = tmp_path / "bundle.tgz"
    for number, name in enumerate(PATHS_OF_A_KIND + others):
        directory = write(tmp_path / str(number), CLUSTER_INFO | {name: DAMAGE[damage]})
        archive.write_bytes(gzip.compress(tar_of({f"b/{name}": DAMAGE[damage] or " "})))
        for source in (directory, archive):
            with pytest.raises(WrongUsage, match=f"{name.rpartition('/')[2]} .*; .*remove the file"):
                read_dump([source])


def test_named_file_with_an_error_after_its_list(capsys, tmp_path):
    write(tmp_path, {"all.yaml": yaml.safe_dump(as_list(two_nodes())) + FORBIDDEN})
    assert_usage_error(run_in_process(capsys, "audit", tmp_path / "all.yaml"), "error of kubectl")


def test_logs_and_failures_of_other_kinds_do_not_refuse_a_bundle(tmp_path):
    unrelated = {
        "default/pdb-operator/logs.txt": FORBIDDEN,
        "cluster-resources/pods/logs/default/web-0/jobs.log": FORBIDDEN,
        "podlogs/calico-node": FORBIDDEN,
        "node-agent.log.1.gz": "",
        "operator.txt": 'E0101 reflector.go:1] cannot list resource "pods"',
        "secrets.json": FORBIDDEN.replace("poddisruptionbudgets", "secrets"),
        "node-metrics/a.json": {"cpu": 1},
        "pdb.txt": "No resources found",
        "nodes.json.bak": node("c"),
    }
    assert "Skipped 10 unrelated files" in assert_is_read(write(tmp_path, BUNDLE | unrelated))


def test_diagnostics_of_collectors_do_not_refuse_a_bundle(tmp_path):
    diagnostics = {
        "nodes/debug": "",
        "nodes/a/pods_info.json": [{"name": "web-0"}],
        "pod_network_connectivity_check/podnetworkconnectivitychecks.yaml": "",
        "cluster-resources/image-pull-secrets/jobs/registry.json": {"registry": "user"},
        "host-collectors/run-host/crictl-pods.txt": "",
        "node-metrics/ds-worker.json": {"node": {}},
        "secrets/shop/sa-token.json": {"secretExists": True},
        "helm/ns-shop.json": [{"releaseName": "web"}],
        "longhorn/nodes/a.yaml": "apiVersion: longhorn.io/v1beta2\nkind: Node\nmetadata: {name: a}",
    }
    assert "Skipped 10 unrelated files" in assert_is_read(write(tmp_path, BUNDLE | diagnostics))


@pytest.mark.parametrize("errors", [{}, {"shop": "forbidden"}])
def test_errors_of_budgets_have_another_name(tmp_path, errors):
    write(tmp_path, BUNDLE | {"cluster-resources/pod-disruption-budgets-info.json": errors})
    assert bool(errors) == read_dump([tmp_path]).is_damaged


def test_text_that_resembles_a_tar_header(tmp_path):
    path = tmp_path / "cluster.yaml"
    path.write_text("#" * 257 + "ustar  \n" + yaml.safe_dump(as_list(two_nodes())))
    assert not read_dump([path]).is_damaged


@pytest.mark.parametrize("form", [tarfile.PAX_FORMAT, tarfile.GNU_FORMAT])
def test_uncompressed_archive(tmp_path, form):
    with tarfile.open(tmp_path / "bundle.tar", "w", format=form) as archive:
        archive.add(write_dump(tmp_path, two_nodes()), "cluster.json")
    with pytest.raises(WrongUsage, match="is a tar archive"):
        audit_excerpt(tmp_path / "bundle.tar")


def test_skipped_manifest_is_an_assumption(tmp_path):
    objects = two_nodes()
    objects[0]["metadata"]["uid"] = "1"
    write_dump(tmp_path, objects)
    write_dump(tmp_path, [budget("web", {"app": "web"}, minAvailable=1)], "manifest.json")
    assumptions = audit_excerpt(tmp_path, drain="a").as_json()["assumptions"]
    assert "the skipped objects without a uid were not applied: PodDisruptionBudget web" in assumptions


def test_errors_of_a_collector_under_a_short_name(tmp_path):
    assert read_dump([write(tmp_path, {"pdb-errors.json": ["forbidden"]})]).is_damaged


def zipped(text):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("output", text)
    return buffer.getvalue()


def passes_beside(directory, name, content):
    """Return whether a drain that is safe by itself still passes beside another file."""
    write_dump(directory, [*two_nodes(), budget("lax", {"app": "other"}, minAvailable=0)])
    (directory / name).parent.mkdir(parents=True, exist_ok=True)
    (directory / name).write_bytes(content.encode() if isinstance(content, str) else content)
    try:
        return bool(audit_excerpt(directory, drain="a"))
    except WrongUsage as error:
        if name not in str(error):
            raise
        return False


HARMLESS = {
    "cluster-resources/resources.json": '[{"resources": [{"name": "pods", "kind": "Pod"}]}]',
    "limits.conf": "* soft nofile 65536\n",
    "nodes/a.zip": zipped("started\n"),
    "nodes/a/sensors.json": "",
    "metrics/node-load.json": '{"a": 1}',
    "metrics.json.gz": gzip.compress(b'{"a": 1}'),
    "node-agent.pprof": b"\xff\x01\x80",
    "configmaps.yaml": "kind: ConfigMap\nowner:\n  kind: Pod\nip: ***HIDDEN***",
}
SUSPECT = {
    "nodes/a.zip": zipped(json.dumps(BUDGETS)),
    "cut.zip": zipped("started\n")[:-9],
    "more.zst": b"\x28\xb5\x2f\xfd",
    "more.gz": gzip.compress(json.dumps(BUDGETS).encode()),
    "more.tgz": gzip.compress(tar_of()),
    "latin.txt": b"# \xe9\n" + yaml.safe_dump(BUDGETS).encode(),
    "logs/more.txt": json.dumps(BUDGETS),
    "a/b/more.log": yaml.safe_dump(BUDGETS),
    "wrapped.out": json.dumps({"result": BUDGETS}),
    "cut.json": '{"apiVersion": "v1", "items": [{"kind": "Secret"}, ',
    "pdb-shop.json": '{"message": "Unauthorized"}',
    "pdb-shop.txt": "sh: kubectl: not found",
    "pods.txt": "NAMESPACE NAME READY\nshop web-0 1/1\n",
}


@pytest.mark.parametrize("name", HARMLESS)
def test_file_that_cannot_hold_objects_is_skipped(tmp_path, name):
    assert passes_beside(tmp_path, name, HARMLESS[name])
    assert [name] == read_dump([tmp_path]).skipped


@pytest.mark.parametrize("name", SUSPECT)
def test_file_that_may_hold_objects_prevents_a_pass(tmp_path, name):
    assert not passes_beside(tmp_path, name, SUSPECT[name])


@pytest.mark.parametrize(
    ("name", "table"),
    [
        ("pdb.txt", "NAME   AGE\n{}   1d\n"),
        ("pdb.txt", "NAMESPACE   NAME   AGE\r\ndefault   {}   1d\r\n"),
        ("pdb.txt", "default   {}   1   N/A   0   1d\n"),
        ("pdb.txt", "poddisruptionbudget.policy/{}\n"),
        ("describe-pdb.txt", "Name:  {}\nNamespace:  default\n"),
        ("all.txt", "NAME   AGE\npoddisruptionbudget.policy/{}   1d\nsecret/key   1d\n"),
        ("more.txt", "NAME   ALLOWED DISRUPTIONS\n{}   0\n"),
    ],
)
def test_table_is_compared_with_the_objects(tmp_path, name, table):
    assert passes_beside(tmp_path, name, table.format("lax"))
    assert not passes_beside(tmp_path, name, table.format("strict"))


def test_link_to_another_directory_is_refused(tmp_path):
    write(tmp_path / "dump", CLUSTER_INFO)
    (tmp_path / "dump/more").symlink_to(write(tmp_path / "more", {"all.json": BUDGETS}))
    with pytest.raises(WrongUsage, match="link to another directory"):
        read_dump([tmp_path / "dump"])


@pytest.mark.parametrize("prefix", [".", "dump", ".kube/dump", "home/.a/.b"])
def test_archive_reads_like_its_directory(tmp_path, prefix):
    others = {".old/nodes.json": node("c"), ".old/pdb.json": "", "pdb-errors.json": ["forbidden"]}
    directory = write(tmp_path / "dump", CLUSTER_INFO | others)
    with tarfile.open(tmp_path / "dump.tgz", "w:gz") as archive:
        archive.add(directory, prefix)
    for source in (directory, tmp_path / "dump.tgz"):
        dump = read_dump([source])
        assert [("", "a"), ("", "b")] == list(dump.objects["Node"])
        assert dump.is_damaged
        assert any(".old" in name for name in dump.skipped)


def test_line_above_json_is_a_comment_or_is_blamed(tmp_path):
    write(tmp_path, {"comment": f"# my cluster\n{stream()}", "title": f"my cluster\n{stream()}"})
    assert_is_read(tmp_path / "comment")
    with pytest.raises(WrongUsage, match="at line 1,"):
        read_dump([tmp_path / "title"])
