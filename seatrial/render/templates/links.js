// Draws the links between processes. A cut link is dashed and crossed, so that it does not depend on colour.
const createShape = (tag, attributes, ...children) => {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  element.append(...children);
  return element;
};
const createCross = (x, y, size) => createShape("path", { class: "crossed", d: `M${x - size} ${y - size}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}` });

const createLinks = ({ gettext, processName, linkName }) => ({
  // One side of a triangle of cards, with the buttons that cut or heal it.
  renderSide: (network, state, link, side, buttons) => {
    const isCut = network.isCut(state, ...link);
    const mark = isCut ? createElement("strong", {}, "✕ ", buttons.length ? "" : gettext("{} is cut", linkName(network.model, link))) : null;
    return createElement("div", { className: `link side${side}${isCut ? " severed" : ""}` }, createElement("p", { className: "acts" }, mark, ...buttons));
  },

  // Any number of processes, on a circle.
  renderRing: (network, state) => {
    const { model } = network;
    const peers = network.peers(state);
    const place = (peer) => {
      const angle = (2 * Math.PI * (peers.indexOf(peer) + (peers.length === 2 ? -0.5 : 0))) / peers.length;
      return [5.6 * Math.sin(angle), -4.2 * Math.cos(angle)];
    };
    const cut = network.links(state).filter((link) => network.isCut(state, ...link));
    const lines = network.links(state).map((link) => createShape("path", { class: network.isCut(state, ...link) ? "severed" : "intact", d: `M${link.map(place).join("L")}` }));
    const crosses = cut.map((link) => link.map(place)).map(([[x1, y1], [x2, y2]]) => createCross((x1 + x2) / 2, (y1 + y2) / 2, 0.3));
    const nodes = peers.map((peer) => {
      const [x, y] = place(peer);
      const isDown = network.isDown(state, model.processes[peer][2]);
      const className = isDown ? "stopped" : model.figures[state.locals[peer]].first ? "first" : "";
      return createShape("g", { class: className }, createShape("circle", { cx: x, cy: y, r: 1.15 }), createShape("text", { x, y }, `${isDown ? "✕" : ""}${processName(model, peer)}`));
    });
    const label = cut.map((link) => gettext("{} is cut", linkName(model, link))).join("; ") || gettext("No link is cut");
    return createShape("svg", { class: "links", viewBox: "-7 -5.5 14 11", role: "img", "aria-label": label }, ...lines, ...crosses, ...nodes);
  },
});
