"""Signs that a cluster has objects that the audit did not read."""

import bz2
import gzip
import io
import json
import tarfile
import zipfile

import pytest
from audit_helpers import audit, audit_excerpt, two_nodes
from audit_objects import as_list, budget, workload, write_dump

from seatrial import WrongUsage

pytestmark = pytest.mark.slow

STRICT = budget("web", {"app": "web"}, minAvailable=1)
BUDGETS = json.dumps(as_list([STRICT]))


def packed(names, data):
    """Return the content of the first file, where each holds the next, and the last holds `data`."""
    name, *inner = names
    if not inner:
        return data
    content = packed(inner, data)
    buffer = io.BytesIO()
    if name.endswith(".zip"):
        with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
            archive.writestr(inner[0], content)
    elif name.endswith((".tar", ".tar.gz")):
        with tarfile.open(fileobj=buffer, mode="w:gz" if name.endswith(".gz") else "w") as archive:
            member = tarfile.TarInfo(inner[0])
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    else:
        return (bz2 if name.endswith(".bz2") else gzip).compress(content)
    return buffer.getvalue()


def passes(directory, nesting, text, encoding="utf-8"):
    write_dump(directory, [*two_nodes(), budget("lax", {"app": "other"}, minAvailable=0)])
    names = nesting.split()
    (directory / names[0]).parent.mkdir(parents=True, exist_ok=True)
    (directory / names[0]).write_bytes(packed(names, text.encode(encoding)))
    return bool(audit_excerpt(directory, drain="a"))


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
@pytest.mark.parametrize(
    "nesting",
    [
        "a.zip b.zip c",
        "a.tar.gz b.tar.gz c",
        "a.tar b.zip c.bz2 d",
        "a.tar.gz b",
        "logs/a.gz b",
        "pods-logs.zip all.json",
    ],
)
def test_nested_archive(tmp_path, nesting, encoding):
    assert passes(tmp_path, nesting, '{"started": true}\n', encoding)
    assert not passes(tmp_path, nesting, BUDGETS, encoding)


def test_nested_objects_without_a_kind(tmp_path):
    text = json.dumps([{"metadata": STRICT["metadata"], "spec": STRICT["spec"]}])
    assert not passes(tmp_path, "a.tar.gz cluster-resources/pod-disruption-budgets/default.json", text)


@pytest.mark.parametrize("text", ["NAME   AGE\nstrict   1d\n", "strict\n"])
def test_nested_table(tmp_path, text):
    assert not passes(tmp_path, "a.tar.gz pdb.txt", text)


def test_compressed_audit_log(tmp_path):
    event = '{"kind":"Event","apiVersion":"audit.k8s.io/v1","requestObject":{"kind":"Pod"}}'
    assert passes(tmp_path, "audit_logs/kube-apiserver/audit.log.gz audit.log", event)


def test_nesting_has_a_limit(tmp_path):
    assert not passes(tmp_path, "a.gz " * 20 + "b", "started\n")


def test_nested_log_that_quotes_an_object(tmp_path):
    assert passes(tmp_path, "nodes/a.zip kubelet.log", f"applying\n{BUDGETS}")


def test_insights_archive_of_a_must_gather(tmp_path):
    nesting = "insights-data/insights-operator/insights-2024-01-01-120000.tar.gz config/node/a.json"
    assert passes(tmp_path, nesting, json.dumps(two_nodes()[0]))


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("pdb.txt", "lax\r\n{}\r\n"),
        ("pdb-names.txt", "lax {}"),
        ("pdb.txt", "default   {}\n"),
        ("pdb.txt", "default lax\ndefault {}\n"),
        ("pdb.txt", "{}   1   <none>\n"),
        ("pdb.txt", "default/{}\n"),
        ("all.txt", "secret/key\npoddisruptionbudget.policy/{}\n"),
    ],
)
def test_names_without_a_header(tmp_path, name, text):
    assert passes(tmp_path, name, text.format("lax"))
    assert not passes(tmp_path, name, text.format("strict"))


@pytest.mark.parametrize(("name", "text"), [("pods-count.txt", "12\n"), ("node-arch", "amd64\n")])
def test_words_that_are_not_names(tmp_path, name, text):
    assert passes(tmp_path, name, text)


def test_mutating_policies_behind_a_feature_gate(tmp_path):
    def cluster(value):
        command = ["kube-apiserver", f"--feature-gates=A=true,MutatingAdmissionPolicy={value}"]
        return [*two_nodes(), *workload("api", "b", containers=[{"name": "api", "command": command}])]

    assert audit(tmp_path, cluster("false"), drain="a")
    assert "undetermined" == audit(tmp_path, cluster("true"), drain="a").verdict
    assert audit(tmp_path, cluster("true"), drain="a", accept=["plugin:MutatingAdmissionPolicy"])


@pytest.mark.parametrize(
    "text",
    [
        "mutatingadmissionpolicies    admissionregistration.k8s.io/v1beta1   false\n",
        (
            '[{"groupVersion": "admissionregistration.k8s.io/v1beta1",'
            ' "resources": [{"name": "mutatingadmissionpolicies"}]}]'
        ),
    ],
    ids=["table", "JSON"],
)
def test_mutating_policies_in_discovery(tmp_path, text):
    assert passes(tmp_path, "resources", text.replace("v1beta1", "v1"))
    assert not passes(tmp_path, "resources", text)
    assert passes(tmp_path, "mutatingadmissionpolicies.json", json.dumps(as_list([])))


def test_debug_file_of_a_must_gather(tmp_path):
    text = "[openshift-must-gather-x/10.0.0.1/must-gather-y]\n" + json.dumps(two_nodes()[-1], indent=4)
    assert passes(tmp_path, "nodes/debug", text)


@pytest.mark.parametrize(
    ("name", "form"), [("podresources.json", '{"pod_resources": [POD]}'), ("pods_info.json", "[POD]")]
)
@pytest.mark.parametrize(
    ("namespace", "is_whole"), [("default", True), ("openshift-must-gather-x", True), ("shop", False)]
)
def test_node_inventory_of_a_must_gather(tmp_path, name, form, namespace, is_whole):
    text = form.replace("POD", json.dumps({"name": "cart", "namespace": namespace}))
    assert is_whole == passes(tmp_path, f"nodes/a/{name}", text)


@pytest.mark.parametrize(("namespace", "is_partial"), [("openshift-dns", True), ("shop", False)])
def test_only_the_namespaces_of_openshift(tmp_path, namespace, is_partial):
    objects = [*two_nodes(namespace="openshift-console"), *workload("api", "b", namespace=namespace)]
    assert is_partial == ("only the nodes and pods that were" in str(audit(tmp_path, objects, drain="a")))


@pytest.mark.parametrize(
    "name",
    ["service-monitors", "all_pod_monitors", "cron-jobs", "node-pools", "api-services", "deployment-configs"],
)
def test_table_of_a_kind_with_a_similar_name(tmp_path, name):
    assert passes(tmp_path, f"{name}.txt", "NAME   AGE\nshop   1d\n")
    assert not passes(tmp_path, f"{name}.txt", "NAME   CLUSTER-IP   AGE\nshop   None   1d\n")


def test_description_of_a_pod_that_is_named_like_a_kind(tmp_path):
    text = "Name:  {}\nNamespace:  default\nNode:  a/10.0.0.1\n"
    assert passes(tmp_path, "pod_service-proxy.txt", text.format("web-0"))
    assert not passes(tmp_path, "pod_service-proxy.txt", text.format("proxy"))


@pytest.mark.parametrize("text", ['{"kind": "PodList", "items": null}', "[]"])
def test_namespaces_without_pods(tmp_path, text):
    write_dump(tmp_path, two_nodes(namespace="kube-system"))
    warned = []
    for namespace in ("default", "kube-public", "kube-node-lease"):
        (tmp_path / namespace).mkdir()
        (tmp_path / namespace / "pods.json").write_text(text)
        warned.append("add -A" in " ".join(audit_excerpt(tmp_path, drain="a").as_json()["notes"]))
    assert [True, True, False] == warned


@pytest.mark.parametrize("name", ["pod-monitor-0", "deployment-config-server", "api-service", "node-pool-1"])
def test_object_that_is_named_like_another_kind(tmp_path, name):
    write_dump(tmp_path, two_nodes())
    (tmp_path / f"{name}.json").touch()
    with pytest.raises(WrongUsage, match=name):
        audit_excerpt(tmp_path, drain="a")


@pytest.mark.parametrize(("name", "is_dumped"), [("lax", True), ("web-0", False)])
def test_descriptions_of_a_budget_and_a_pod(tmp_path, name, is_dumped):
    pod = "Name:  web-0\nNamespace:  default\nNode:  a/10.0.0.1\n"
    text = f"Name:  {name}\nNamespace:  default\nMin available:  1\n\n{pod}"
    assert is_dumped == passes(tmp_path, "pdb.txt", text)


@pytest.mark.parametrize(
    ("namespace", "inventories", "is_pass", "is_partial"),
    [
        ("openshift-dns", "", False, True),
        ("openshift-dns", "a", False, True),
        ("openshift-dns", "ab", True, False),
        ("shop", "", True, True),
    ],
)
def test_must_gather_without_inventories(tmp_path, namespace, inventories, is_pass, is_partial):
    directory = tmp_path / "cluster-scoped-resources"
    directory.mkdir()
    write_dump(
        directory, [*two_nodes(namespace="openshift-console"), *workload("api", "b", namespace=namespace)]
    )
    for node in inventories:
        (tmp_path / "nodes" / node).mkdir(parents=True)
        (tmp_path / "nodes" / node / "pods_info.json").write_text(json.dumps([{"namespace": namespace}]))
    report = audit_excerpt(tmp_path, drain="a")
    assert is_pass == bool(report)
    assert is_partial == ("looks partial" in " ".join(report.as_json()["notes"]))
