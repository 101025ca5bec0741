"""Describe a `Picture` and its requests to ``cluster.js``, which lays them out for the size of the window."""

from collections.abc import Container, Sequence
from typing import Any

from attrs import evolve

from seatrial.core.picture import Host, Part, Picture, Route, skip_missing_stops
from seatrial.render.bilingual import text_pair
from seatrial.render.pictures.detail import essentials, hosts_of


def encode_scene(picture: Picture, requests: Sequence[Sequence[Route]] = ()) -> dict[str, Any]:
    """Return a picture as data, with the hops of each request. A text is a pair of English and Chinese."""
    if picture.client:  # only a whole cluster has so many programs
        hops = [hop for request in requests for hop in request]
        picture = essentials(evolve(picture, routes=hops))
    drawn = {picture.client}
    for row in picture.rows:
        for host in row:
            drawn.update(host.ids, *(part.ids for part in host.parts))
    return {
        "rows": [[_host(host) for host in row] for row in picture.rows],
        "zones": [
            {"name": zone.name, "isDown": zone.is_down, "target": zone.target} for zone in picture.zones
        ],
        "facts": [
            {"text": text_pair(fact.text), "isAlarming": fact.is_alarming, "name": fact.name}
            for fact in picture.facts
        ],
        "client": picture.client,
        "star": text_pair(picture.star),
        "requests": [_request(hops, drawn) for hops in requests],
    }


def encode_omitted(picture: Picture) -> dict[str, list[tuple[int, dict[str, Any]]]]:
    """Return the parts that a scene may leave out, with their positions, by host. A lecture can show them."""
    return {
        host.name: [(index, _part(part)) for index, part in enumerate(host.parts) if part not in kept.parts]
        for host, kept in zip(hosts_of(picture), hosts_of(essentials(picture)), strict=True)
    }


def _host(host: Host) -> dict[str, Any]:
    return {
        "name": text_pair(host.name),
        "note": text_pair(host.note),
        "parts": [_part(part) for part in host.parts],
        "isDown": host.is_down,
        "isCutOff": host.is_cut_off,
        "above": host.above,
        "below": host.below,
        "target": host.target,
        "zone": host.zone,
        "log": host.log,
        "ids": host.ids,
    }


def _part(part: Part) -> dict[str, Any]:
    return {
        "name": text_pair(part.name),
        "notes": [text_pair(note) for note in part.notes],
        "look": part.kind if part.shape == "program" else part.shape,
        "isDown": part.is_down,
        "standsOut": part.stands_out,
        "isAlarming": part.is_alarming,
        "ids": part.ids,
    }


def _request(hops: Sequence[Route], drawn: Container[str]) -> dict[str, Any]:
    kept = skip_missing_stops(hops, drawn)
    return {
        "label": text_pair(hops[0].label),
        "hops": [{"ends": hop.stops, "number": hop.number, "isRefused": hop.is_refused} for hop in kept],
    }
