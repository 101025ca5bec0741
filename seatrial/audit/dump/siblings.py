"""Decide whether an empty or invalid file with an arbitrary name, such as ``prod.json``, is a failed dump.

Such a file could just as well be unrelated. It counts only if its content comes from kubectl, or if the files
that did hold objects suggest that it was meant to be one of them.
"""

import re
from collections.abc import Collection, Iterator, Mapping

from seatrial.audit.dump.bundles import BundleFile
from seatrial.audit.dump.relevance import is_data, kind_in_path
from seatrial.manifests.objects import Objects

_REPORT = re.compile(r"(?:[-_]?(?:audit|report|results?|seatrial))+")
"""Matches a likely name of this audit's own report, which is still empty if ``tee`` has just created it."""


def failed_siblings(
    doubtful: Mapping[BundleFile, bool], parts: Collection[BundleFile], objects: Objects, *, lacks_kinds: bool
) -> Iterator[BundleFile]:
    """Yield the files in `doubtful` that probably should have held objects.

    Args:
        doubtful: The empty or invalid files, each with whether its content comes from kubectl.
        parts: The files from which objects were read.
        objects: The objects of the dump.
        lacks_kinds: Whether the dump may need another file for its disruption budgets.
    """
    if not doubtful:
        return
    # Where a script names all its dumps after their kinds, any other name is that of an unread kind.
    freely_named = [part for part in parts if not kind_in_path(part)]
    with_pods = {namespace for namespace, _ in objects["Pod"]}
    without_pods = {name for _, name in objects["Namespace"]} - with_pods
    for file, is_from_kubectl in doubtful.items():
        siblings = [part for part in freely_named if part.path.parent == file.path.parent]
        siblings += [part for part in parts if part.path.name == file.path.name]
        if not siblings:
            continue
        is_twin = any(part.path.name == file.path.name for part in siblings)
        is_alike = not is_data(file) or any(_is_json(part) == _is_json(file) for part in siblings)
        may_be_namespace = any(part.path.stem in with_pods for part in siblings)
        is_report = not (file.size or is_twin or may_be_namespace) and _REPORT.fullmatch(file.path.stem)
        may_be_part = is_alike and not is_report and (len(parts) > 1 or lacks_kinds or is_twin)
        if is_from_kubectl or may_be_part or (is_alike and file.path.stem in without_pods):
            yield file


def _is_json(file: BundleFile) -> bool:
    return file.path.suffix.lower() == ".json"
