"""Measure the CPU time of building each course, or the whole site. The target for a course is 20 seconds.

python benchmarks/courses.py                 each course
python benchmarks/courses.py --all           also the whole gallery, and each course's share of its time
python benchmarks/courses.py --site OTHER    the --live site against another checkout, and the lecture
"""

import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).parents[1]


def build_time(*options: str, checkout: Path = ROOT) -> float:
    """Return the CPU seconds of one ``seatrial gallery`` command, with the package in a checkout."""
    before = os.times()
    with TemporaryDirectory() as directory:
        command = [sys.executable, "-m", "seatrial", "gallery", directory, *options]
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


def main() -> None:
    """Print the time of each build."""
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    modes = parser.add_mutually_exclusive_group()
    modes.add_argument("--all", action="store_true")
    modes.add_argument("--site", type=Path, metavar="OTHER", help="the root of the other checkout")
    args = parser.parse_args()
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
