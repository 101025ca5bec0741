"""Measure the pages of ``gallery --live`` in Chromium. The targets are 10 MB and 10 CPU seconds.

python benchmarks/commands/live_site.py

It needs Node.js, Chromium and the extra `browser`. Each figure is the median of three starts with an empty
cache. The baseline is Pyodide alone, as npm has it, without any of seatrial.

It then checks every wrong answer of the exercises' tests once. The target for each is twice the CPU time
that their page needs to start.
"""

import gzip
import runpy
import shutil
import subprocess
import sys
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from threading import Thread
from time import monotonic, sleep

import psutil
from playwright.sync_api import BrowserType, Page, sync_playwright

from seatrial.checker.trace.library import SHIPPED
from seatrial.teaching.live.pyodide import pyodide_files

PAGES = {
    "Pyodide alone": "bare/index.html",
    "The running Raft": "live/raft.html",
    "A cited link": "live/raft.html#v1/trace=ST-2PAWDJDPDQ",
    "The whole cluster": "live/kubernetes-stacked.html",
    "Edit a rule": "live/exercises.html",
}

EXERCISE_TESTS = Path(__file__).parents[2] / "tests" / "teaching" / "test_exercises.py"

BARE_PAGE = '<script>new Worker("worker.js", { type: "module" });</script>'
BARE_WORKER = 'import { loadPyodide } from "./pyodide.mjs"; await loadPyodide(); postMessage({ answer: 0 });'

AWAIT_ANSWER = """
window.answered = new Promise((resolve) => {
  window.Worker = class extends Worker {
    constructor(...values) {
      super(...values);
      this.addEventListener("message", ({ data }) => "answer" in data && resolve());
    }
  };
});
"""


class QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


def build(directory: Path) -> None:
    """Write a site with one trace, and the baseline beside it."""
    for name in ("traces", "bare"):
        (directory / name).mkdir()
    shutil.copy(SHIPPED / "zoo" / "vote-twice.json", directory / "traces")
    command = [sys.executable, "-m", "seatrial", "gallery", ".", "--live"]
    subprocess.run(command, cwd=directory, check=True, capture_output=True)
    files = {**pyodide_files(), "index.html": BARE_PAGE.encode(), "worker.js": BARE_WORKER.encode()}
    for name, content in files.items():
        (directory / "bare" / name).write_bytes(content)


def browser_seconds() -> tuple[float, float]:
    """Return the CPU seconds of all of Chromium, and of the thread that runs Python."""
    total = 0.0
    python = 0.0
    for process in psutil.Process().children(recursive=True):
        if "chrom" in process.name():
            total += process.cpu_times().user + process.cpu_times().system
            for thread in process.threads():
                name = Path(f"/proc/{process.pid}/task/{thread.id}/comm")
                if name.exists() and name.read_text().startswith("DedicatedWorker"):
                    python += thread.user_time + thread.system_time
    return total, python


def start(chromium: BrowserType, url: str) -> tuple[float, float, float]:
    """Return the seconds until Python first answers: on the clock, of Chromium's CPU, and of Python's."""
    browser = chromium.launch(executable_path=shutil.which("chromium"))
    page = browser.new_page(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
    page.add_init_script(AWAIT_ANSWER)
    sleep(2)  # until Chromium itself has started
    before, _ = browser_seconds()
    began = monotonic()
    page.goto(url)
    page.evaluate("answered")
    elapsed = monotonic() - began
    total, python = browser_seconds()
    browser.close()
    return elapsed, total - before, python


def check_answer(page: Page, expression: str, verdict: str) -> tuple[float, float]:
    """Return the CPU seconds from pressing Check to the verdict: of all of Chromium, and of Python."""
    editor = page.locator("textarea:visible")
    editor.fill(f"{editor.input_value().splitlines()[0]}\n    return {expression}")
    total_before, python_before = browser_seconds()
    page.click("#check")
    page.wait_for_selector(f'#result[data-verdict="{verdict}"]')
    total, python = browser_seconds()
    return total - total_before, python - python_before


def report_answers(chromium: BrowserType, url: str, start_total: float, start_python: float) -> None:
    """Print the time of the slowest wrong answer to each exercise, relative to the start of the page."""
    browser = chromium.launch(executable_path=shutil.which("chromium"))
    for name, answers in runpy.run_path(str(EXERCISE_TESTS))["ANSWERS"].items():
        page = browser.new_page(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
        page.add_init_script(AWAIT_ANSWER)
        page.goto(f"{url}#{name}")
        page.evaluate("answered")
        wrong = [
            (text, verdict) for verdict, texts in answers.items() if verdict != "holds" for text in texts
        ]
        total, python = map(max, zip(*(check_answer(page, *answer) for answer in wrong), strict=True))
        print(
            f"{name}, slowest of {len(wrong)} wrong answers: CPU {total:.1f} s ({total / start_total:.2f}x "
            f"the start), Python {python:.1f} s ({python / start_python:.2f}x)"
        )
        page.close()
    browser.close()


def main() -> None:
    """Print the size of a page's downloads, and the times of each page."""
    with TemporaryDirectory() as name, sync_playwright() as playwright:
        build(Path(name))
        files = (file for file in Path(name, "live").iterdir() if not file.name.startswith("kubernetes"))
        print(f"Compressed: {sum(len(gzip.compress(file.read_bytes(), 6)) for file in files) / 1e6:.2f} MB")
        with ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=name)) as server:
            Thread(target=server.serve_forever, daemon=True).start()
            url = f"http://127.0.0.1:{server.server_port}"
            baseline = 0.0
            starts = {}
            for title, path in PAGES.items():
                runs = [start(playwright.chromium, f"{url}/{path}") for _ in range(3)]
                elapsed, total, python = map(median, zip(*runs, strict=True))
                starts[title] = (total, python)
                baseline = baseline or total
                cpu = f"CPU {total:.1f} s ({total / baseline:.2f}x), of which Python {python:.1f} s"
                print(f"{title}: {elapsed:.1f} s; {cpu}")
            report_answers(playwright.chromium, f"{url}/{PAGES['Edit a rule']}", *starts["Edit a rule"])
            server.shutdown()


if __name__ == "__main__":
    main()
