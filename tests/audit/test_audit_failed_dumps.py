"""A failed dump prevents a pass under any name, and unrelated content does not under any."""

import json
from contextlib import redirect_stdout
from itertools import product

import pytest
import yaml
from audit_helpers import audit_excerpt, two_nodes
from audit_objects import as_list, budget, write_dump
from test_audit_bundle_content import BUDGET, FORMATS, is_harmless, without_kind
from test_audit_sources import passes_beside, write

from seatrial import WrongUsage

pytestmark = pytest.mark.slow

STATUS = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "code": 401}
FORBIDDEN = 'Error from server (Forbidden): User "x" cannot list resource "secrets"\n'
KUBECTL_ERRORS = [
    FORBIDDEN,
    "Error from server (Forbidden): unknown\n",
    "error: You must be logged in to the server (Unauthorized)\n",
    'error: the server doesn\'t have a resource type "gateways"\n',
    "Unable to connect to the server: EOF\n",
    "The connection to the server localhost:8080 was refused - did you specify the right host or port?\n",
]
PREAMBLES = [
    "",
    "\n",
    "E0101 12:00:00.000000 1 memcache.go:265] couldn't get current server API group list\n",
    "Warning: v1 ComponentStatus is deprecated\n",
    "+ kubectl get all -A\n",
    "Thu Dec 31 07:00:00 UTC 2026\n",
    "No resources found\n",
    json.dumps(as_list([]), indent=4) + "\n",
    yaml.safe_dump(as_list([])),
]
DATA_NAMES = ["all.json", "dump2.yaml", "out/2.yml", "all.json.gz -", "more.zip all.yaml"]
NAMES = [*DATA_NAMES, "all.txt", "dump"]
NO_DATA = [
    "",
    "\n",
    "---\n",
    "Killed\n",
    "503",
    "true",
    "請稍後再試",
    "bash: kubectl: command not found\n",
    "net/http: TLS handshake timeout\n",
    "Error: EOF\n",
    "<html><title>502 Bad Gateway</title></html>",
    '{"message": "Unauthorized"}',
    '{"error": {"code": 403}}',
    json.dumps([STATUS]),
]


def harmless(directory, names, texts):
    return [case for case in product(names, texts) if is_harmless(directory, *case)]


def harmful(directory, names, texts):
    return [case for case in product(names, texts) if not is_harmless(directory, *case)]


@pytest.mark.parametrize("preamble", PREAMBLES)
def test_error_of_kubectl_is_noticed(tmp_path, preamble):
    assert [] == harmless(tmp_path, NAMES, [preamble + error for error in KUBECTL_ERRORS])


def test_failure_of_the_api_is_noticed(tmp_path):
    texts = [json.dumps(STATUS), json.dumps(STATUS, indent=2), yaml.safe_dump(STATUS)]
    assert [] == harmless(tmp_path, NAMES, texts)


def test_json_or_yaml_without_data_is_noticed(tmp_path):
    assert [] == harmless(tmp_path, DATA_NAMES, NO_DATA)
    assert [] == harmless(tmp_path, ["all.txt"], ["", "bash: kubectl: command not found\n"])


@pytest.mark.parametrize("value", [as_list([BUDGET]), BUDGET], ids=["list", "object"])
@pytest.mark.parametrize("suffix", FORMATS)
def test_dump_that_is_cut_anywhere_is_noticed(tmp_path, suffix, value):
    text = FORMATS[suffix](value).rstrip()
    # After its name, a single object in YAML shows no sign of a cut, and is read.
    assert [] == harmless(tmp_path, [f"all.{suffix}"], [text[:end] for end in range(len(text))])


def test_failed_dump_makes_the_verdict_undetermined(tmp_path):
    write_dump(tmp_path, two_nodes())
    assert audit_excerpt(tmp_path, drain="a")
    write(tmp_path, {"all.json": "Unable to connect to the server: EOF\n"})
    report = audit_excerpt(tmp_path, drain="a")
    assert "undetermined" == report.verdict
    assert "all.json may be a failed dump" in " ".join(str(report).split())


def test_refusal_of_another_kind_is_harmless_under_its_name(tmp_path):
    assert [] == harmful(tmp_path, ["secrets.json", "secrets.txt", "secrets.yaml.gz -"], [FORBIDDEN])


def test_other_files_may_be_empty_invalid_or_errors(tmp_path):
    names = ["events.json", "chart/templates/config.yaml", "redis/redis.json", "en.json.gz -", "top.txt"]
    texts = ["", "# Defaults\n", "{{- toYaml .Values | nindent 2 }}", '{"error": "dial tcp: refused"}']
    assert [] == harmful(tmp_path, names, [*texts, "error: Metrics API not available\n"])


def test_empty_error_output_and_markers_are_harmless(tmp_path):
    assert [] == harmful(
        tmp_path, ["dump.err", "dump.json.err", "cluster.lock", "all.done", "2024-01-01.txt", "out.txt"], [""]
    )
    assert is_harmless(tmp_path, "output.txt", "error: Metrics API not available\n")
    assert is_harmless(tmp_path, "output.txt", FORBIDDEN)
    assert [] == harmless(tmp_path, ["output.txt"], KUBECTL_ERRORS[1:])


def test_failure_of_any_request_is_noticed_under_any_name(tmp_path):
    texts = [*KUBECTL_ERRORS[1:3], *KUBECTL_ERRORS[4:], json.dumps(STATUS), yaml.safe_dump(STATUS)]
    assert [] == harmless(tmp_path, ["prod.json", "monday.txt", "shop.yaml.gz -"], texts)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("pdb.json", '{"name": "web", "namespace": "default", "minAvailable": 2}'),
        ("pdb.json", '{"success": false}'),
        ("pdb.csv", "NAMESPACE,PDB,ALLOWED\ndefault,web,0\n"),
        ("quotas.yaml", "exit_code: 1\n"),
    ],
)
def test_other_data_about_a_missing_kind_that_can_refuse_pods_prevents_a_pass(tmp_path, name, text):
    assert [] == harmless(tmp_path, [name, f"{name}.gz -"], [text])


def test_collector_may_fail_to_list_another_kind(tmp_path):
    names = ["cluster-resources/ingress-errors.json", "cluster-resources/events/shop.json"]
    assert [] == harmful(tmp_path, names, ["", '{"shop": "the server could not find the resource"}'])


def test_cut_manifest_may_have_more_than_the_kind_in_its_name(tmp_path):
    text = yaml.safe_dump_all([{"kind": "Secret", "metadata": {"name": "key"}}, BUDGET]) + "status: {"
    assert not is_harmless(tmp_path, "secret.yaml", text)


def test_logs_and_notes_may_quote_errors(tmp_path):
    assert [] == harmful(tmp_path, ["setup.log", "logs/web.txt", "README.md"], KUBECTL_ERRORS)
    notes = [f"On Monday we saw:\n{error}" for error in KUBECTL_ERRORS]
    assert [] == harmful(tmp_path, ["README", "notes.txt", "more.zip notes.txt"], notes)
    record = json.dumps({"level": "error", "message": "connection refused"})
    assert [] == harmful(tmp_path, ["web.json"], [f"{record}\n{record}\n", f"[{record}]"])


@pytest.mark.parametrize("suffix", FORMATS)
def test_settings_and_numbers_are_harmless_under_any_name(tmp_path, suffix):
    values = [
        {"replicaCount": 2},
        {"image": {"repository": "nginx", "pullPolicy": "IfNotPresent"}, "title": "My shop"},
        {"serviceAccounts": {"TOTAL_COUNT": 352, "namespaces": {"shop": [{"name": "builder"}]}}},
        [{"host": "a", "load": 0.5}],
        {"name": "shop", "owner": "Jos\N{REPLACEMENT CHARACTER}"},
    ]
    stems = ["more", "nodes", "services/web/values", "deployments/values", "config/serviceaccounts"]
    names = [form.format(f"{stem}.{suffix}") for stem in stems for form in ("{}", "{}.gz -")]
    texts = [FORMATS[suffix](value).replace("\\ufffd", "\N{REPLACEMENT CHARACTER}") for value in values]
    assert [] == harmful(tmp_path, names, texts)


def test_csv_of_other_data_is_harmless(tmp_path):
    texts = ["id,x,y\n1,2,3\n", "host,load\r\nc,0.5\r\n", '"time","used %"\n"12:00","40"\n']
    assert [] == harmful(tmp_path, ["nodes.csv", "pods.txt", "services.csv.gz -"], texts)


@pytest.mark.parametrize("text", ["name,min\n{},1\n", "NAMESPACE,NAME\ndefault,{}\n"])
def test_csv_of_names_is_compared_with_the_objects(tmp_path, text):
    assert passes_beside(tmp_path, "pdb.csv", text.format("lax"))
    assert not passes_beside(tmp_path, "pdb.csv", text.format("strict"))


def test_other_text_with_commas_is_noticed(tmp_path):
    texts = ["shop,web\nshop,api\n", "shop,web,1\nshop,api,2\n", "id,x\n1,2\nKilled\n", "Sorry, try again\n"]
    assert [] == harmless(tmp_path, ["pdb.csv"], texts)


def test_sonobuoy_keeps_other_kinds_below_ns(tmp_path):
    roles = json.dumps([{"metadata": {"name": "reader"}, "rules": []}])
    assert [] == harmful(tmp_path, ["resources/ns/shop/Roles.json"], [roles, "[{}]"])


def test_archive_of_insights(tmp_path):
    write_dump(tmp_path, two_nodes())
    write(tmp_path, {"insights-operator/gathers.json": {"status_reports": []}})
    assert "undetermined" == audit_excerpt(tmp_path, drain="a").verdict
    write(tmp_path, {"config/node/a.json": without_kind(two_nodes()[0])})
    with pytest.raises(WrongUsage, match=r"OpenShift Insights, which has only a sample .*; dump the cluster"):
        audit_excerpt(tmp_path)


TIMEOUT = "Error from server (Timeout): the server was unable to return a response in the time allotted\n"
NO_METRICS = "E0101 12:00:00.000000 1 memcache.go:287] couldn't get resource list for metrics.k8s.io\n"


@pytest.mark.quick
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_an_earlier_line_does_not_hide_a_failed_request(tmp_path, newline):
    starts = [*PREAMBLES, NO_METRICS, FORBIDDEN, "Collecting budgets...\n", "Error when retrieving token\n"]
    errors = [*KUBECTL_ERRORS[1:3], TIMEOUT, "Error from server: etcdserver: leader changed\n"]
    texts = [(start + error).replace("\n", newline) for start, error in product(starts, errors)]
    assert [] == harmless(tmp_path, ["prod.json", "prod.txt", "out.txt"], texts)


@pytest.mark.parametrize(
    "text",
    [
        "",
        '{\n  "apiVersion": "v1",\n',
        "zsh: command not found: kubectl\n",
        "<html>502</html>",
        KUBECTL_ERRORS[3],
    ],
)
def test_a_failed_dump_beside_other_dumps_is_noticed_under_any_name(tmp_path, text):
    write_dump(tmp_path, two_nodes())
    passes = {
        "prod.json": False,
        "argo-events.json": False,
        "prod.json.err": True,
        "events.json": True,
        "settings/prod.json": True,
    }
    for name, expected in passes.items():
        write(tmp_path, {name: text})
        assert expected == bool(audit_excerpt(tmp_path, drain="a")), name
        (tmp_path / name).unlink()


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("exec/output.txt", 'error: unable to upgrade connection: container not found ("web")\n'),
        ("web/output.txt", 'Error from server (BadRequest): previous terminated container "web" not found\n'),
        ("chart/templates/resources.yaml", "{{- toYaml .Values.extra }}"),
        ("node1/state", ""),
        ("cluster.txt", "Running: kubectl cluster-info\n"),
        ("kubectl.txt", "kubectl: v1.30.1\n"),
        ("cluster-resources/events/k8s.json", ""),
    ],
)
def test_a_general_name_may_have_the_output_of_another_command(tmp_path, name, text):
    assert is_harmless(tmp_path, name, text)


def test_other_kinds_may_fail_where_each_file_is_named_after_its_kind(tmp_path):
    for kind in {item["kind"] for item in two_nodes()}:
        items = [item for item in two_nodes() if item["kind"] == kind]
        write(tmp_path, {f"{kind.lower()}s.json": as_list(items)})
    write(tmp_path, {"widgets.json": "", "events.json": TIMEOUT, "gateways.json": KUBECTL_ERRORS[3]})
    assert audit_excerpt(tmp_path, drain="a")


@pytest.mark.parametrize("name", ["report.json", "audit.json", "config.yaml"])
def test_an_empty_report_or_other_format_may_be_beside_the_dump(tmp_path, name):
    write_dump(tmp_path, two_nodes())
    write(tmp_path, {name: ""})
    report = audit_excerpt(tmp_path, drain="a")
    assert report
    assert f"are not failed dumps: {name}" in " ".join(str(report).split())


@pytest.mark.parametrize("name", ["audit.json", "results.json"])
def test_the_name_of_a_report_may_be_that_of_a_namespace(tmp_path, name):
    pod = next(item for item in two_nodes() if item["kind"] == "Pod")
    write_dump(tmp_path, two_nodes(), f"{pod['metadata']['namespace']}.json")
    assert audit_excerpt(tmp_path, drain="a")
    write(tmp_path, {name: ""})
    assert "undetermined" == audit_excerpt(tmp_path, drain="a").verdict


@pytest.mark.parametrize("name", ["prod.json", "config.json", "monday.json"])
@pytest.mark.parametrize("text", ["", "<html>502</html>"])
def test_the_rest_of_the_dump_decides_about_a_file_without_data(tmp_path, name, text):
    other_budget = budget("other", {"app": "other"}, minAvailable=1)
    write(tmp_path, {name: text})
    write_dump(tmp_path, [*two_nodes(), other_budget])
    assert audit_excerpt(tmp_path, drain="a")

    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name.removesuffix(".json")}}
    write_dump(tmp_path, [*two_nodes(), other_budget, namespace])
    assert "undetermined" == audit_excerpt(tmp_path, drain="a").verdict

    write_dump(tmp_path, two_nodes())
    write_dump(tmp_path, [other_budget], "staging.json")
    assert "undetermined" == audit_excerpt(tmp_path, drain="a").verdict


def test_the_error_of_another_program_may_have_replaced_the_budgets(tmp_path):
    write_dump(tmp_path, two_nodes())
    write(tmp_path, {"out.txt": "ssh: connect to host bastion port 22: Connection refused\n"})
    assert "undetermined" == audit_excerpt(tmp_path, drain="a").verdict


@pytest.mark.parametrize("name", ["audit.json", "out.json"])
def test_the_report_may_be_redirected_into_the_dump(tmp_path, name):
    write_dump(tmp_path, two_nodes())
    with (tmp_path / name).open("w") as stream, redirect_stdout(stream):
        assert audit_excerpt(tmp_path, drain="a")


def test_a_failed_discovery_or_start_of_kubectl_is_noticed(tmp_path):
    texts = ['error: the server doesn\'t have a resource type "all"\n', "sh: 1: kubectl: Exec format error\n"]
    assert [] == harmless(tmp_path, ["all.json", "all.txt"], texts)


@pytest.mark.parametrize(
    "text", ["3\n", "error: null\n", "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n"]
)
def test_other_data_may_be_beside_a_dump(tmp_path, text):
    write_dump(tmp_path, two_nodes())
    write(tmp_path, {"prod.yaml": text})
    assert audit_excerpt(tmp_path, drain="a")
