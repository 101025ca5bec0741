"""``seatrial audit``: predict what node losses and drains do to a cluster."""

import json
import os
import re
import sys
from functools import partial
from pathlib import Path

import click

from seatrial.audit.findings import Findings
from seatrial.audit.summary import describe_saved
from seatrial.audit.text import render_text
from seatrial.checker.trace.file import serialize
from seatrial.cli.options import COUNT, language_option, report_options
from seatrial.cli.output import save
from seatrial.cli.screen import print_result, status_line
from seatrial.cli.streams import print_error
from seatrial.core.errors import WrongUsage
from seatrial.manifests.objects import DUMP_COMMAND
from seatrial.render.language import ENGLISH, localize
from seatrial.support.files import is_among
from seatrial.support.text import plural

MAX_TRACES = 200
"""Each trace holds its whole problem, and a large cluster has a bad order for many workloads and cases."""

_REPORT = re.compile(
    rb'\{\s*"format_version"|<!doctype html>|(HOLDS|VIOLATED|UNDETERMINED)'
    + "([.:]|。|\N{FULLWIDTH COLON})".encode()
)
"""The start of a report, in either language. Saved ones may have a colon."""

SAMPLE = Path(__file__).parents[1] / "audit" / "sample.json"


@click.command()
@click.argument("dumps", nargs=-1, metavar="[FILE]...")
@click.option("--sample", is_flag=True, help="Audit the bundled sample cluster instead of a FILE.")
@click.option(
    "--etcd-members", metavar="FILE", help="The output of etcdctl member list or talosctl etcd members."
)
@click.option("--lose", multiple=True, metavar="NODES", help="Lose NODE,NODE or zone=NAME, all at once.")
@click.option(
    "--drain", multiple=True, metavar="NODES", help="Drain NODE,NODE or zone=NAME in turn, after any loss."
)
@click.option("--rolling", is_flag=True, help="Drain and uncordon every node, or those in --drain, in turn.")
@click.option("--batch", type=COUNT, help="With --rolling, drain N nodes at a time.")
@click.option("--surge", is_flag=True, help="With --rolling, replace each node by one that is added first.")
@click.option(
    "--fail-on",
    type=click.Choice(("degraded", "down"), case_sensitive=False),
    default="degraded",
    show_default=True,
    help="The least impact that fails the audit.",
)
@click.option(
    "--out-of-service", is_flag=True, help="Assume that lost nodes are then tainted out-of-service."
)
@click.option(
    "--ignore",
    multiple=True,
    metavar="WORKLOADS",
    help="Leave kind=KIND or NAMESPACE/NAME (with *) out of the verdict.",
)
@click.option(
    "--accept",
    multiple=True,
    metavar="NAME",
    help="Take the unknowns NAME,NAME as harmless. Remedies give the names.",
)
@click.option("--max-states", type=COUNT, help="Sample the orders of any search with more than N states.")
@click.option("--all", "is_complete", is_flag=True, help="Print every case and workload.")
@click.option(
    "--traces",
    type=click.Path(file_okay=False, path_type=Path),
    metavar="DIR",
    help=f"Save the bad orders, at most {MAX_TRACES}, as trace files.",
)
@report_options(click.Choice(("text", "json", "html"), case_sensitive=False))
@language_option
def audit(  # noqa: PLR0917  # click passes every option by name
    dumps: tuple[str, ...],
    etcd_members: str | None,
    lose: tuple[str, ...],
    drain: tuple[str, ...],
    ignore: tuple[str, ...],
    max_states: int | None,
    traces: Path | None,
    form: str | None,
    output: Path | None,
    *,
    accept: tuple[str, ...],
    sample: bool,
    rolling: bool,
    batch: int | None,
    surge: bool,
    fail_on: str,
    out_of_service: bool,
    is_complete: bool,
    language: str | None,
) -> int:
    """Predict what losing or draining nodes does to your Kubernetes cluster.

    Each FILE, or standard input, is JSON or YAML from:

    \b
      kinds=nodes,ns,csinodes,pv,pvc,deploy,rs,rc,sts,ds,jobs,pods,pdb,quota,svc
      kinds=$kinds,limits,priorityclasses,volumeattachments
      kinds=$kinds,$(kubectl api-resources --api-group=admissionregistration.k8s.io -o name | paste -sd, -)
      kubectl get $kinds -A -o json

    A FILE can also be the output of kubectl cluster-info dump, or a support bundle (directory or .tar.gz).
    A list of etcd's members among these files is read too, unless --etcd-members is given.

    By default, it tries the loss of each node, zone and etcd voter, and the drain of each node.

    \b
    Exit codes:
      0    Writes continue, drains complete, and every workload always recovers.
           With --fail-on down, it is enough that each keeps a ready pod.
      12   One of these fails, at least in some order.
      20   None is known to fail, but one may.
      130  Interrupted.
      2    Invalid usage.
    """  # noqa: D301  # \b stops Click from rewrapping
    from seatrial.audit.api import audit_cluster  # noqa: PLC0415  # slow to import

    for dump in dumps if lose or drain else ():
        if dump != "-" and not os.path.lexists(dump):
            raise WrongUsage(
                f"{dump} cannot be read: there is no such file. "
                "If it is a node, separate the names with commas, as in --lose a,b"
            )
    if sample and dumps:
        raise WrongUsage(f"--sample replaces FILE, but {dumps[0]} is given too; remove one of them")
    if sample:
        dumps = (str(SAMPLE),)
    if not dumps and sys.stdin.isatty():
        raise WrongUsage(
            f"no dump is given; run {DUMP_COMMAND} > cluster.json, then seatrial audit cluster.json, "
            "or try seatrial audit --sample"
        )
    language = language or ENGLISH
    on_screen = "text" if output else form or "text"
    in_file = form or "json"
    if language != ENGLISH and (on_screen != "text" or in_file == "html"):
        raise WrongUsage(
            f"the {in_file.upper()} report is in English only; remove --lang, or use --format text"
        )
    inputs = [Path(name) for name in (*(dumps or "-"), etcd_members) if name]
    if output and output.exists() and any(_is_read(output, path) for path in inputs):
        raise WrongUsage(f"{output} is an input, and would be overwritten; choose another --output")
    with status_line(str) as show:
        findings = audit_cluster(
            *(dumps or ("-",)),
            etcd_members=etcd_members,
            lose=lose,
            drain=drain,
            out_of_service=out_of_service,
            ignore=ignore,
            accept=accept,
            max_states=max_states,
            rolling=rolling,
            batch=batch,
            surge=surge,
            fail_on=fail_on,
            on_progress=lambda done, total: show(f"{done:,} of {total:,} failures"),
        ).findings
    render = partial(_render, findings, language=language, is_complete=is_complete)
    print_result(render(on_screen), is_document=on_screen == "html")
    if output and save(output, render(in_file) + "\n"):
        print_result("\n" + localize(describe_saved(findings, output, in_file), language))
    if traces:
        _save_traces(findings, traces)
    return findings.verdict.exit_code


def _is_read(file: Path, source: Path) -> bool:
    """Return whether an existing file is a source, or lies in one and is not an earlier report."""
    if not source.is_dir():
        return is_among(file, [0 if str(source) == "-" else source])
    if not (file.is_file() and file.resolve().is_relative_to(source.resolve())):
        return False
    with file.open("rb") as content:
        return not _REPORT.match(content.read(100))


def _render(findings: Findings, form: str, *, language: str, is_complete: bool) -> str:
    if form == "html":
        from seatrial.audit.html import render_html  # noqa: PLC0415  # slow to import

        return render_html(findings)
    if form == "json":  # indenting is several times slower, and a large report is not for reading
        is_large = len(findings.cases) * len(findings.cluster.workloads) > 10_000
        return json.dumps(findings.as_json(), indent=None if is_large else 2)
    return render_text(findings, is_complete=is_complete, language=language)


def _save_traces(findings: Findings, directory: Path) -> None:
    """Save traces under their ids, and list them on standard error. A failure does not hide the verdict."""
    orders = list(findings.bad_orders())
    try:
        directory.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        print_error(f"{directory} cannot be created: {error.strerror}")
        return
    saved = []
    for order in orders[:MAX_TRACES]:
        if trace := order.trace():
            path = directory / f"{trace.id}.json"
            if not save(path, serialize(trace)):
                return
            saved.append(f"{path.as_posix()}: {order.case.name}: {order.workload or 'the drain'}")
    for line in saved:
        print_error(line)
    if not orders or len(orders) > MAX_TRACES:
        print_error(f"{min(len(orders), MAX_TRACES)} of {plural(len(orders), 'bad order')} saved")
