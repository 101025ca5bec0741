"""A list of etcd's members counts wherever it is given, and the remedy for a lost quorum uses it."""

import gzip
import json
import tarfile
from textwrap import indent

import pytest
from audit_helpers import DATA, audit_excerpt, case_of, find
from audit_objects import control_plane, node, workload, write_dump

from seatrial import WrongUsage

pytestmark = pytest.mark.slow

CLUSTER = [
    *(item for n, zone in enumerate("xyz", 1) for item in control_plane(f"cp{n}", zone)),
    *(node("a", "x"), node("b", "y"), *workload("web", ["a"])),
]

# cp3 was never promoted, so the loss of either other member stops writes.
ROWS = [
    (str(n) * 16, f"cp{n}", f"https://192.0.2.{n}:2380", f"https://192.0.2.{n}:2379", str(n == 3).lower())
    for n in (1, 2, 3)
]
LISTING = {
    "header": {"cluster_id": 1},
    "members": [
        {"ID": int(identity, 16), "name": name, "peerURLs": [peer], "isLearner": learner == "true"}
        for identity, name, peer, _, learner in ROWS
    ],
}
RULE = "+----+\n"
TALOS_HEADER = "ID   HOSTNAME   PEER URLS   CLIENT URLS   LEARNER\n"


def lines(template):
    return "".join(template.format(*row) + "\n" for row in ROWS)


def talos(*nodes):
    return f"NODE   {TALOS_HEADER}" + "".join(lines(name + "   {}" * 5) for name in nodes)


FORMS = {
    "json": json.dumps(LISTING),
    "indented": json.dumps(LISTING, indent=2),
    "members only": json.dumps({"members": LISTING["members"]}),
    "lines": lines("{}, started, {}, {}, {}, {}"),
    "table": f"{RULE}| ID | STATUS | NAME | PEER ADDRS | CLIENT ADDRS | IS LEARNER |\n{RULE}"
    + lines("| {} | started | {} | {} | {} | {} |")
    + RULE,
    "drawn table": "┌──┬──┐\n│ ID │ STATUS │ NAME │ PEER ADDRS │ CLIENT ADDRS │ IS LEARNER │\n├──┼──┤\n"
    + lines("│ {} │ started │ {} │ {} │ {} │ {} │")
    + "└──┴──┘\n",
    "talos": talos("192.0.2.1"),
    "talos, all nodes": talos("192.0.2.1", "192.0.2.2", "db3"),
    "talos, from a web page": talos("192.0.2.1").replace(" ", "\N{NO-BREAK SPACE}"),
    "talos, no node": TALOS_HEADER + lines("{}\t{}\t{}\t{}\t{}"),
}


def folder_with(directory, files):
    folder = directory / "dump"
    folder.mkdir()
    write_dump(folder, CLUSTER)
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content if isinstance(content, bytes) else content.encode())
    return folder


def plane_of(*dumps, **options):
    plane = audit_excerpt(*dumps, lose="cp1", **options).as_json()["control_plane"]
    return plane["voters"], plane["learners"]


@pytest.mark.quick
@pytest.mark.parametrize("form", FORMS)
def test_list_is_read_wherever_it_is_given(tmp_path, form):
    folder = folder_with(tmp_path, {"etcd/out": FORMS[form]})
    with tarfile.open(tmp_path / "dump.tar.gz", "w:gz") as archive:
        archive.add(folder, ".hidden")
    dump, members = folder / "cluster.json", folder / "etcd" / "out"
    expected = ["cp1", "cp2"], ["cp3"]
    assert expected == plane_of(dump, etcd_members=members)
    for dumps in ([members, dump], [folder], [dump, members.parent], [tmp_path / "dump.tar.gz"]):
        assert expected == plane_of(*dumps)


@pytest.mark.parametrize("name", ["members.json", "nodes.txt", "etcd.log", "logs/etcd", "pods/etcd.yaml"])
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_name_and_encoding_of_the_file_do_not_matter(tmp_path, name, encoding):
    folder = folder_with(tmp_path, {name: FORMS["table"].replace("\n", "\r\n").encode(encoding)})
    report = audit_excerpt(folder, lose="cp1")
    assert "violated" == report.verdict
    assert f"The members of etcd were read from {name.rpartition('/')[2]}." in report.as_json()["notes"]


@pytest.mark.parametrize("form", ["json", "indented", "table"])
def test_list_that_is_cut_short_never_passes(tmp_path, form):
    folder = folder_with(tmp_path, {})
    for length in range(0, len(FORMS[form]) - 2, 7):
        (folder / "members.txt").write_text(FORMS[form][:length], encoding="utf-8")
        try:
            outcome = audit_excerpt(folder, lose="cp1").verdict
        except WrongUsage as error:
            outcome = "refused" if "members.txt" in str(error) else str(error)
        assert outcome in {"refused", "undetermined"}, length


@pytest.mark.parametrize(
    "files",
    [
        {"etcd-members.txt": "Error: context deadline exceeded\n"},
        {"etcd.gz": gzip.compress(FORMS["lines"].encode())},
        {"etcd/memberlist": json.dumps({"level": "warn", "caller": "v3" * 60}) + "\nError: unhealthy\n"},
        {"members.json": json.dumps(LISTING["members"])},
    ],
    ids=["error", "compressed", "error after retries", "reshaped"],
)
def test_list_that_cannot_be_read_prevents_a_pass(tmp_path, files):
    assert "undetermined" == audit_excerpt(folder_with(tmp_path, files), lose="cp1").verdict


@pytest.mark.parametrize(
    "text",
    [
        talos("192.0.2.1")[:-4],
        "Defaulted container etcd\n" + FORMS["lines"],
        '"ClusterID" : 1\n"ID" : 2\n"Name" : "cp1"\n"PeerURL" : "https://192.0.2.1:2380"\n',
        "1f: name=cp1 peerURLs=https://192.0.2.1:2380 clientURLs=https://192.0.2.1:2379\n",
        FORMS["lines"].replace(", ", "\t"),
    ],
    ids=["cut", "preamble", "fields", "etcd 2", "tabs"],
)
def test_list_in_another_form_is_refused(tmp_path, text):
    with pytest.raises(WrongUsage, match=r"out is not an etcd member list .*member list -w json"):
        audit_excerpt(folder_with(tmp_path, {"out": text}))


@pytest.mark.parametrize(
    "files",
    [
        {"members.json": json.dumps({"members": [{"ID": 1, "name": "alice"}]})},
        {"status.json": (DATA / "etcd" / "three.status.json").read_bytes()},
        {"backup.log": FORMS["lines"] + "Snapshot saved\n"},
        {"map.yaml": "kind: ConfigMap\nmetadata: {name: m}\ndata:\n  m: |\n" + lines("    {}, started, {}")},
    ],
    ids=["team", "status", "log", "object"],
)
def test_other_files_are_not_taken_for_a_list(tmp_path, files):
    audit_excerpt(folder_with(tmp_path, files), lose="cp1").assert_survives()


def test_list_among_logs_is_not_skipped_for_its_length_or_a_preamble(tmp_path):
    folder = folder_with(tmp_path, {"logs/members.txt": talos(*"abcdefghi").encode("utf-16")})
    assert (["cp1", "cp2"], ["cp3"]) == plane_of(folder)
    (folder / "etcd-members.log").write_text("Defaulted container etcd\n" + FORMS["lines"], encoding="utf-8")
    with pytest.raises(WrongUsage, match=r"etcd-members\.log is not an etcd member list"):
        plane_of(folder)


EXAMPLE = "8e9e05c52164694d, started, default, http://localhost:2380, http://localhost:2379, false\n"
NOTES = "# Runbook\n\n" + "Drain one node at a time.\n" * 200
MARKDOWN_TABLE = "| ID | STATUS | NAME | PEER ADDRS | CLIENT ADDRS | IS LEARNER |\n|---|:--|--|--|--|--|\n"


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("etcd.MD", FORMS["indented"]),
        ("notes.md", f"{NOTES}```console\n$ etcdctl member list -w table\n{FORMS['table']}```\nThe end.\n"),
        ("logs/notes.md", f"{NOTES}~~~json\n{FORMS['indented']}\n~~~\n"),
        ("nodes.md", f"## Members\n{MARKDOWN_TABLE}" + lines("| {} | started | {} | {} | {} | {} |")),
        ("notes.md", f"```\n{EXAMPLE}```\n\nOurs:\n\n{indent(FORMS['talos'], '    ')}"),
        ("notes.md", f"Köln\n```\n{FORMS['lines']}```\n".replace("\n", "\r\n").encode("latin-1")),
        ("notes.md", f"Ours:\n\n{FORMS['lines']}".replace("\n", "\r")),
        ("notes.txt", f"Ours:\n```\n{FORMS['lines']}```\n"),
    ],
    ids=["json", "fenced", "among logs", "table", "after an example", "windows", "cr", "text file"],
)
def test_list_in_a_document_counts(tmp_path, name, text):
    folder = folder_with(tmp_path, {name: text})
    with tarfile.open(tmp_path / "dump.tar.gz", "w:gz") as archive:
        archive.add(folder, ".hidden")
    assert (["cp1", "cp2"], ["cp3"]) == plane_of(folder) == plane_of(tmp_path / "dump.tar.gz")


@pytest.mark.parametrize("name", ["README.md", "members.md", "README"])
@pytest.mark.parametrize("block", [EXAMPLE, EXAMPLE + "...\n"], ids=["whole", "abridged"])
def test_example_in_a_document_is_skipped(tmp_path, name, block):
    folder = folder_with(tmp_path, {name: f"It prints:\n```\n{block}```\n"})
    report = audit_excerpt(folder, lose="cp1")
    report.assert_survives()
    assert any(f"{name}:3" in note for note in report.as_json()["notes"])


def test_markdown_file_that_is_only_a_list_counts(tmp_path):
    assert (["cp1", "cp2"], ["cp3"]) == plane_of(folder_with(tmp_path, {"README.md": FORMS["lines"]}))


def test_objects_in_markdown_are_not_read(tmp_path):
    folder = folder_with(tmp_path, {"pods.md": "kind: Pod\nmetadata: [\n"})
    audit_excerpt(folder, lose="cp1").assert_survives()


def test_damaged_list_of_this_cluster_in_a_document_is_refused(tmp_path):
    folder = folder_with(tmp_path, {"notes.md": f"Ours:\n```\n{FORMS['lines'][:-40]}\n```\n"})
    with pytest.raises(WrongUsage, match=r"notes\.md:3 is not an etcd member list \(line 3\)"):
        plane_of(folder)


@pytest.mark.parametrize("name", ["dev.txt", "dev.md"])
def test_list_that_matches_no_etcd_pod_is_refused_unless_etcd_is_external(tmp_path, name):
    folder = folder_with(tmp_path, {name: EXAMPLE})
    for options in ({}, {"etcd_members": folder / name}):
        with pytest.raises(WrongUsage, match=rf"{name} may list another cluster's etcd.*cp1, cp2, cp3"):
            plane_of(folder, **options)
    write_dump(folder, [item for item in CLUSTER if not item["metadata"]["name"].startswith("etcd-")])
    assert (["default"], []) == plane_of(folder)


def test_list_of_an_application_is_skipped(tmp_path):
    row = "1f, started, web-0, http://web-0.web:2380, http://web-0.web:2379, false\n"
    folder = folder_with(tmp_path, {"app.txt": row})
    assert (["cp1", "cp2", "cp3"], []) == plane_of(folder)
    (folder / "members.json").write_text(FORMS["json"], encoding="utf-8")
    assert (["cp1", "cp2"], ["cp3"]) == plane_of(folder)


def test_members_without_nodes_do_not_hide_a_dead_one(tmp_path):
    rows = "".join(f"{n}, started, m{n}, http://m{n}:2380, http://m{n}:2379, false\n" for n in range(3))
    folder = folder_with(tmp_path, {"out": rows.replace("m1", "cp2")})
    audit_excerpt(folder, lose="cp1").assert_survives()
    write_dump(folder, with_dead("etcd-cp3"))
    assert "undetermined" == audit_excerpt(folder, lose="cp1").verdict


def test_lists_must_agree_unless_the_option_chooses_one(tmp_path):
    promoted = FORMS["lines"].replace("true", "false")
    folder = folder_with(tmp_path, {"before": FORMS["json"], "copy": FORMS["table"]})
    assert (["cp1", "cp2"], ["cp3"]) == plane_of(folder)
    (folder / "later").write_text(promoted, encoding="utf-8")
    with pytest.raises(WrongUsage, match=r"before and .*later list different etcd members.*--etcd-members"):
        plane_of(folder)
    assert (["cp1", "cp2", "cp3"], []) == plane_of(folder, etcd_members=folder / "later")


def test_nodes_of_talos_must_agree(tmp_path):
    text = talos("n1", "n2").replace("true", "false", 1)
    with pytest.raises(WrongUsage, match=r"n1 in .* and n2 in .* list different etcd members"):
        plane_of(folder_with(tmp_path, {"out": text}))


def test_talos_member_that_never_started_is_down(tmp_path):
    text = talos("n1") + "n1   00000000000000ff              https://192.0.2.4:2380                false\n"
    plane = audit_excerpt(folder_with(tmp_path, {"out": text}), lose="a").as_json()["control_plane"]
    assert (3, ["00000000000000ff"]) == (len(plane["voters"]), plane["voters_down"])


def with_dead(*pods):
    objects = json.loads(json.dumps(CLUSTER))
    for name in pods:
        find(objects, "Pod", name)["status"]["conditions"] = [{"type": "Ready", "status": "False"}]
    return objects


@pytest.mark.parametrize(
    ("dead", "lose", "remedy"),
    [
        (["etcd-cp3"], "zone=x", "first repair or replace cp3 (down or unstarted)"),
        (["etcd-cp3"], "cp1", "first repair or replace cp3 (down or unstarted)"),
        (
            ["etcd-cp3"],
            "cp1,cp2",
            "first repair or replace cp3 (down or unstarted); to survive the loss of 2 voters, run 5",
        ),
        ([], "cp1,cp2", "to survive the loss of 2 voters, run 5"),
        ([], "zone=x,zone=y", "to survive the loss of 2 zones, run it in 5"),
        (
            ["kube-apiserver-cp2", "kube-apiserver-cp3"],
            "cp1",
            "first bring it back on cp2, cp3, where it is down",
        ),
    ],
)
def test_remedy_names_what_is_already_down(tmp_path, dead, lose, remedy):
    assert remedy == case_of(tmp_path, with_dead(*dead), lose=lose).control_plane.remedy


def test_remedy_names_a_learner(tmp_path):
    (case,) = audit_excerpt(folder_with(tmp_path, {"out": FORMS["json"]}), lose="zone=x").cases
    assert "promote cp3 from learner to voter" == case.control_plane.remedy
