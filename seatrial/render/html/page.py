"""Render a trace as a self-contained, bilingual HTML page.

Styles, scripts and data are inlined, and the content security policy forbids network access. All text is
escaped. Without JavaScript the page degrades to a list of steps.
"""

from base64 import b64encode
from collections.abc import Mapping, Sequence
from hashlib import sha256
from typing import Any
from zlib import compress

from markupsafe import Markup

from seatrial.render.bilingual import Bilingual, Caption
from seatrial.render.html.view import Page, frame_data
from seatrial.render.narration.narrative import Narrative
from seatrial.render.templating import environment, read
from seatrial.support.printable import display_json


def trace_html(
    narrative: Narrative,
    index: str | None = None,
    claim: Caption | None = None,
    language: str | None = None,
    play: tuple[str, str | None] | None = None,
    *,
    citation: dict[str, str] | None = None,
) -> str:
    """Render a trace.

    Args:
        narrative: The trace to show.
        index: URL of an index page to link back to.
        claim: The statement that the trace decides. Other properties are then hidden.
        language: ``en`` or `CHINESE`. None uses the browser's language.
        play: The URL of a play page and the encoded run, to link each step to. Without a run, the URL
            is followed by the number of the step.
        citation: The trace's `page_citation`.
    """
    page = Page(narrative, claim, play)
    data = page.data(read("script.js"))
    return render(
        "trace.html.jinja",
        page.title,
        data,
        language,
        page=page,
        narrative=narrative,
        claim=claim,
        index=index,
        citation=citation,
    )


def render(
    template: str,
    title: Bilingual,
    data: Mapping[str, Any] | None = None,
    language: str | None = None,
    assets: Sequence[str] = (),
    *,
    allow_fetch: bool = False,
    allow_frames: bool = False,
    **context: Any,
) -> str:
    """Render a template, with a content security policy that allows only its own style and script.

    `assets` names extra CSS and JavaScript files. `allow_fetch` permits same-origin requests and workers.
    `allow_frames` lets the page show the page of a trace in a frame, which inherits the policy.
    """
    style, script = (
        "\n".join(read(name) for name in (base, *assets) if name.endswith(suffix))
        for base, suffix in (("style.css", ".css"), ("script.js", ".js"))
    )
    policy = content_policy(style, script)
    if allow_frames:
        policy = policy.replace(
            "style-src", f"frame-src 'self' blob:; style-src '{_hash(read('style.css'))}'"
        )
        policy = policy.replace("script-src", f"script-src '{_hash(read('script.js'))}'")
    if allow_fetch:
        policy += "; worker-src 'self'; connect-src 'self'"
    return (
        environment()
        .get_template(template)
        .render(
            title=title,
            language=language,
            data=data or frame_data(title, script),
            style=Markup(style),  # noqa: S704  # style and script are package files
            script=Markup(script),  # noqa: S704
            policy=policy,
            **context,
        )
    )


def pack_data(data: Mapping[str, Any]) -> str:
    """Return the data of a play page as ``unpack.js`` reads it."""
    return b64encode(compress(display_json(data).encode(), 9)).decode()


def content_policy(style: str, script: str) -> str:
    """Return a content security policy that allows only this inline style and script."""
    policy = "default-src 'none'; base-uri 'none'; form-action 'none'; "
    return f"{policy}style-src '{_hash(style)}'; script-src '{_hash(script)}'"


def _hash(text: str) -> str:
    return f"sha256-{b64encode(sha256(text.encode()).digest()).decode()}"
