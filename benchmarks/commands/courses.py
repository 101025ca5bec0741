"""Measure the CPU time of building each course, or the whole site. The target for a course is 20 seconds.

python benchmarks/commands/courses.py                 each course
python benchmarks/commands/courses.py --all           also the whole gallery, and each course's share
python benchmarks/commands/courses.py --edit          the lectures after one edit; the target is a fifth
python benchmarks/commands/courses.py --site OTHER    the --live site and the lecture, against OTHER
"""

import os
import shutil
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).parents[2]


def build_time(*options: str, checkout: Path = ROOT) -> float:
    """Return the CPU seconds of one ``seatrial gallery`` command, with the package in a checkout."""
    with TemporaryDirectory() as directory:
        return gallery_time(directory, *options, checkout=checkout)


def gallery_time(*arguments: str, checkout: Path = ROOT) -> float:
    """Return the CPU seconds of ``seatrial gallery`` with these arguments."""
    before = os.times()
    command = [sys.executable, "-m", "seatrial", "gallery", *arguments]
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL, cwd=checkout)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def compare_sites(other: Path) -> None:
    """Build the whole site once with each checkout, and print the ratio of their times."""
    before = build_time("--live", checkout=other)
    print(f"other: {before:.0f} s", flush=True)
    after = build_time("--live")
    print(f"this: {after:.0f} s, a speed-up of {before / after:.2f}", flush=True)
    lecture = build_time("--live", "--course", "lecture")
    print(f"the lecture alone: {lecture:.0f} s, {lecture / after:.0%} of the whole site")


def compare_edit(*options: str) -> bool:
    """Build the lectures, change one sentence, and build them again. Return whether the target is met."""
    with TemporaryDirectory() as directory:
        traces = shutil.copytree(ROOT / "seatrial" / "traces", Path(directory, "traces"))
        site = Path(directory, "site")
        arguments = (str(site), "--traces", str(traces), "--course", "lecture", *options)
        first = gallery_time(*arguments)
        course = traces / "lecture.course.toml"
        edited = course.read_text(encoding="utf-8").replace("A node is a machine", "A node is a computer")
        course.write_text(edited, encoding="utf-8")
        second = gallery_time(*arguments)
        page = (site / "lecture-high-availability.html").read_text(encoding="utf-8")
    if "A node is a computer" not in page:
        sys.exit("the second build does not have the edited sentence")
    print(f"{' '.join(options) or 'still'}: {first:.1f} s, then {second:.1f} s, or {second / first:.0%}")
    return second <= first / 5


def main() -> None:
    """Print the time of each build."""
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    modes = parser.add_mutually_exclusive_group()
    modes.add_argument("--all", action="store_true")
    modes.add_argument("--edit", action="store_true")
    modes.add_argument("--site", type=Path, metavar="OTHER", help="the root of the other checkout")
    args = parser.parse_args()
    if args.edit:
        results = [compare_edit(), compare_edit("--live")]
        sys.exit(0 if all(results) else "a second build takes more than a fifth of the first")
    if args.site is not None:
        if not (args.site / "seatrial" / "__main__.py").is_file():
            parser.error(f"{args.site} is not a checkout of seatrial")
        compare_sites(args.site)
        return
    whole = build_time() if args.all else None
    for course in ("lecture", "raft", "kubernetes"):
        seconds = build_time("--course", course)
        share = f", {seconds / whole:.0%} of the whole gallery's {whole:.0f} s" if whole else ""
        print(f"{course}: {seconds:.1f} s{share}", flush=True)


if __name__ == "__main__":
    main()
