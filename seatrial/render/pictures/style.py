"""The colours and strokes of a figure, by class name.

They are written as presentation attributes. Slide editors and PDF converters support little CSS, and a style
sheet in a notebook would apply to the whole page. No meaning depends on colour alone.
"""

from colorsys import hls_to_rgb
from xml.etree.ElementTree import Element

PAPER, INK, QUIET, LANE, STRIPE = "#ffffff", "#1d2125", "#525a63", "#9a968c", "#f5f4f0"
BAD, BAD_SOFT, GOOD, LOOP, LOOP_SOFT = "#a3271c", "#fbe4e0", "#2a6740", "#694a9c", "#e9e2f5"
DEAD, FRESH = "#d4d4d4", "#fff0b3"
REQUEST, EDGE = "#0b4fc4", "#8b97a5"
ZONE = "#e8eef4"
NO_EPOCH = "#eceae4"
HOST = "#f3f5f8"
GATEWAY = "#d2ecea"
STORE = "#d6e4fa"
POD = "#e0f1e0"

CHINESE_FONTS = "'PingFang TC', 'Microsoft JhengHei', 'Noto Sans CJK TC'"
FONTS = f"Helvetica, Arial, 'Liberation Sans', {CHINESE_FONTS}, sans-serif"


def _stroke(colour: str, width: float, dashes: str | None = None) -> dict[str, str]:
    line = {"fill": "none", "stroke": colour, "stroke-width": str(width)}
    return line if dashes is None else {**line, "stroke-dasharray": dashes}


ATTRIBUTES: dict[str, dict[str, str]] = {
    "paper": {"fill": PAPER},
    "stripe": {"fill": STRIPE},
    "looped": {"fill": LOOP_SOFT},
    "broken": {**_stroke(BAD, 2), "fill": BAD_SOFT},
    "frame": _stroke(LANE, 1),
    "rule": {"fill": LANE},
    "bold": {"font-weight": "bold"},
    "quiet": {"fill": QUIET},
    "bad": {"fill": BAD},
    "repeats": {"fill": LOOP},
    "box": {"stroke": QUIET, "stroke-width": "0.8"},
    "final": {"stroke": INK, "stroke-width": "2.6"},
    # Pictures of hosts.
    "host": {**_stroke(EDGE, 1), "fill": HOST},
    "zone": {**_stroke("#c3ceda", 1), "fill": ZONE},
    "dead": {"fill": DEAD},
    "apart": {**_stroke(BAD, 2.6, "7 4"), "fill": STRIPE},
    "banner": {"fill": INK},
    "inverse": {"fill": PAPER},
    "crossed": _stroke(PAPER, 2),
    "halted": {"fill": DEAD, "stroke": EDGE},
    "struck": {"text-decoration": "line-through"},
    "part": {**_stroke(EDGE, 0.8), "fill": PAPER},
    "agent": {"fill": PAPER, "stroke": "#c3cad3"},
    "gateway": {"fill": GATEWAY, "stroke": "#79b3ae"},
    "controller": {"fill": "#ebe4f7", "stroke": "#b3a3d4"},
    "store": {"fill": STORE, "stroke": "#7f9fd0"},
    "alarm": {**_stroke(BAD, 1), "fill": BAD_SOFT},
    "actor": {**_stroke(REQUEST, 3.4), "pointer-events": "none"},
    "request": {**_stroke(REQUEST, 2.2), "stroke-linejoin": "round", "pointer-events": "none"},
    "refused": {"fill": BAD},
    "tip": {"fill": REQUEST},
    "workload": {"fill": POD, "stroke": "#5d9468"},
    "absent": {"stroke": INK, "stroke-dasharray": "4 3"},
    "fresh": {"fill": FRESH, "stroke": INK, "stroke-width": "1.2"},
    "mark": {"fill": INK, "stroke": PAPER, "stroke-width": "1"},
    "wire": _stroke(EDGE, 1.4),
    "idle": _stroke(QUIET, 1.2, "2 3"),
    "linked": _stroke(INK, 2),
    "parted": _stroke(BAD, 1, "2 3"),
    "crashed": {"fill": DEAD, "fill-opacity": "0.6"},
    "fatal": _stroke(BAD, 3),
    "recurring": _stroke(LOOP, 2, "8 4"),
    # The classes of diagram.svg.jinja.
    "lane": _stroke(LANE, 1.5),
    "down": _stroke(BAD, 1.5, "2 5"),
    "returns": _stroke(LOOP, 2),
    "turn": {"fill": LOOP},
    "flight": _stroke(INK, 1.4),
    "head": {"fill": INK, "stroke": "none"},
    "still": {"stroke-dasharray": "4 3"},
    "copy": {"stroke-dasharray": "8 3 2 3"},
    "lost": _stroke(BAD, 1.4, "4 3"),
    "cross": _stroke(BAD, 2.2),
    "dot": {**_stroke(INK, 1.6), "fill": PAPER},
    "changed": {"fill": INK},
    "joint": _stroke(QUIET, 1.2, "2 3"),
    "cut": _stroke(BAD, 1.6, "4 4"),
    "healed": _stroke(GOOD, 1.6),
    "ring": _stroke(BAD, 1.6, "2 2"),
    "wrong": _stroke(BAD, 2.4),
}


def epoch_fill(epoch: int) -> str:
    """Return the fill of a box. ``withEpoch`` in script.js computes the same colour.

    Hues advance by the golden angle, and epochs whose hues come close differ in lightness.
    """
    if not epoch:
        return NO_EPOCH
    hue = (67.5 + 137.5 * epoch) % 360
    lightness = 0.86 - 0.06 * ((epoch - 1) % 3)
    return "#" + bytes(round(255 * channel) for channel in hls_to_rgb(hue / 360, lightness, 0.7)).hex()


def apply_style(root: Element) -> None:
    """Give each element the attributes of its classes. Later classes take precedence."""
    for element in root.iter():
        for name in element.get("class", "").split():
            element.attrib.update(ATTRIBUTES.get(name, {}))
