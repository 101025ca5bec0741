// Shows the details of one subject of a frame: a `server`, a `message` or the `ends` of a link, with the moves that apply to it.
// `steps` are those that the server can take. Returns nothing if the subject is gone.
const renderInspector = (subject, steps, frame, stretch, { gettext, isChinese, capitalize }, onMove) => {
  const localize = (pair) => pair[Number(isChinese())];
  const button = (text, move) => createElement("button", { type: "button", onclick: () => onMove(move) }, text);
  const panel = (title, details, buttons) => [createElement("h2", {}, title), details, createElement("div", { className: "button-row" }, ...(onMove ? buttons : []))];

  if (subject.server) {
    const { name, fields } = frame.servers.map((number) => stretch.servers[number]).find((server) => server.name === subject.server);
    const rows = fields.map(([field, value]) => createElement("div", {}, createElement("dt", {}, localize(field)), createElement("dd", {}, localize(value))));
    return panel(name, createElement("dl", {}, ...rows), steps.map((step) => button(capitalize(localize(step)), ["take", name, step[0]])));
  }
  if (subject.message) {
    const message = frame.flights.map(([number]) => stretch.messages[number]).find(({ text }) => text[0] === subject.message);
    if (!message) return [];
    const buttons = [button(gettext("Drop"), ["lose", subject.message]), button(gettext("Deliver a duplicate"), ["duplicate", subject.message])];
    return panel(message.ends.join(" → "), createElement("p", {}, localize(message.text)), buttons);
  }
  const has = (list, ends) => list.some((other) => other.join() === ends.join());
  const directions = [subject.ends, subject.ends.toReversed()];
  const describe = (ends) => (has(frame.cuts, subject.ends) || has(frame.oneWay, ends) ? gettext("Messages from {} to {} are blocked.", ...ends) : gettext("Messages from {} to {} arrive.", ...ends));
  const toggle = (ends) => button(has(frame.oneWay, ends) ? gettext("Unblock {} → {}", ...ends) : gettext("Block {} → {}", ...ends), ["toggle-direction", ...ends]);
  const both = button(has(frame.cuts, subject.ends) ? gettext("Reconnect") : gettext("Cut both ways"), ["toggle-links", ...subject.ends]);
  return panel(subject.ends.join("–"), createElement("p", {}, directions.map(describe).join(" ")), [...directions.map(toggle), both]);
};
