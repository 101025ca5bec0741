// Draws a scene of `seatrial.teaching._scene`. The browser lays out the hosts, and the wires and one request are drawn over them.
const createCluster = (stage, { gettext, isChinese }) => {
  const localize = (pair) => pair[Number(isChinese())];
  const box = (className, flags, ...children) => {
    const classes = [className, ...Object.keys(flags).filter((flag) => flags[flag])];
    return createElement("div", { className: classes.join(" ") }, ...children);
  };
  const SIZES = [1.125, 1]; // in rem
  const PRESENTED_SIZES = [2, 1.75, 1.625, 1.5, 1.375, 1.25, ...SIZES, 0.875, 0.75, 0.6875, 0.625, 0.5625, 0.5]; // in a lecture, which never scrolls
  const sizes = new Map();
  let stops; // the element for each name that a request can use
  let wires;
  let controls;
  let looks = new Set();

  // A shape with a control gets a button that covers it.
  const clickable = (element, target) => {
    const control = controls.get(target);
    if (control) element.append(control);
    return element;
  };
  // A lecture emphasizes shapes by their English names.
  const labelled = (element, name) => {
    element.dataset.name = name;
    return element;
  };
  const named = (element, ids, name) => {
    ids.forEach((id) => stops.set(id, { element, name }));
    return element;
  };
  const renderPart = (part, host, previous) => {
    const { name, notes, look, isDown, standsOut, isAlarming, ids } = part;
    const appearance = JSON.stringify([host.name, name, notes, look, standsOut]);
    looks.add(appearance);
    const note = createElement("span", { className: isAlarming ? "alarming" : "quiet" }, notes.map(localize).join(" · "));
    const title = createElement("b", {}, localize(name), standsOut ? " ★" : "");
    const element = box(`program ${look}`, { halted: isDown, renewed: previous.size && !previous.has(appearance) }, title, note);
    return named(labelled(element, name[0]), ids, host.parts.length > 1 || look !== "agent" ? `${localize(name)} (${localize(host.name)})` : localize(name));
  };
  const renderWire = (host, side) => {
    const element = box(`wire ${side} ${host[side] ?? "none"}`, {}, host[side] === "cut" ? "✕" : "");
    if (host[side]) wires.push({ element, side, isUsed: host[side] === "connected" });
    return clickable(element, `${host.target} ${side}`);
  };
  const renderHost = (host, previous) => {
    const status = host.isDown ? `✕ ${gettext("DOWN")}` : host.isCutOff ? gettext("CUT OFF") : "";
    const isLabel = !host.parts.length && !host.zone && !host.isDown;
    const note = host.note[0] ? createElement("p", { className: isLabel ? "quiet" : "alarming" }, localize(host.note)) : null;
    const title = createElement("p", { className: "title" }, createElement("b", {}, localize(host.name)), createElement("span", {}, status));
    const element = box("host", { down: host.isDown, apart: host.isCutOff, label: isLabel }, title, note, ...host.parts.map((part) => renderPart(part, host, previous)));
    named(clickable(labelled(element, host.name[0]), host.target), host.ids, localize(host.name));
    return box("slot", {}, renderWire(host, "above"), element, renderWire(host, "below"));
  };
  // A screen of a lecture can name a program that the scene omits, as in "w2/container runtime".
  const withNamedParts = (scene) => {
    const focus = window.frameElement?.focusNames ?? []; // set by lecture.js
    const complete = (host) => {
      const parts = [...host.parts];
      for (const [index, part] of scene.omitted?.[host.name[0]] ?? []) {
        const isDrawn = parts.some(({ name }) => name[0] === part.name[0]);
        if (!isDrawn && focus.includes(`${host.name[0]}/${part.name[0]}`)) parts.splice(index, 0, part);
      }
      return { ...host, parts };
    };
    return { ...scene, rows: scene.rows.map((row) => row.map(complete)) };
  };
  const place = (element, gridRow, gridColumn) => {
    Object.assign(element.style, { gridRow, gridColumn });
    return element;
  };
  const renderHosts = ({ rows, zones, client }, previous) => {
    const slots = zones.map(({ name }) => Math.max(1, ...rows.map((row) => row.filter(({ zone }) => zone === name).length)));
    const columns = zones.map(({ name, isDown, target }, index) => {
      const title = clickable(box("zone-name", {}, isDown ? "✕ " : "", gettext("zone {}", name)), target);
      return [place(box("zone", { down: isDown }), `1 / span ${rows.length + 1}`, index + 1), place(box("zone-head", { down: isDown }, title), 1, index + 1)];
    });
    // The client stands beside the row above the API servers.
    const entrance = rows.findIndex((row) => row.some(({ parts }) => parts.some(({ look }) => look === "gateway"))) - 1;
    const cells = rows.flatMap((row, index) => {
      const cell = (hosts, column) => {
        const element = box("hosts", {}, ...hosts.map((host) => renderHost(host, previous)));
        element.dataset.row = index;
        return place(element, index + 2, column);
      };
      const isEntrance = client && index === entrance;
      if (row[0].zone && !isEntrance) return zones.map(({ name }, column) => cell(row.filter(({ zone }) => zone === name), column + 1));
      const element = cell(row, "1 / -1");
      element.classList.toggle("entrance", Boolean(isEntrance));
      if (isEntrance) element.prepend(named(labelled(box("host label client", {}, createElement("b", {}, client)), client), [client], client));
      return [element];
    });
    const grid = box("rows", {}, ...columns.flat(), ...cells);
    grid.style.gridTemplateColumns = slots.map((count) => `minmax(0, ${count}fr)`).join(" ") || "minmax(0, 1fr)";
    grid.style.gridTemplateRows = [0, ...rows.map((row) => Number(row.some(({ parts }) => parts.length > 1)))].map((grows) => (grows ? "auto" : "min-content")).join(" ");
    grid.style.setProperty("--slots", Math.max(slots.reduce((sum, count) => sum + count, 0), ...rows.map((row) => row.length)));
    return grid;
  };

  // Lines run between the rows and beside the hosts, and so cross no text.
  const drawLines = (grid, hops) => {
    const origin = grid.getBoundingClientRect();
    const em = parseFloat(getComputedStyle(grid).fontSize);
    const area = (element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const [x, y] = [left - origin.left, top - origin.top];
      return { left: x, top: y, right: x + width, bottom: y + height, x: x + width / 2, y: y + height / 2 };
    };
    const rowOf = (element) => element.closest(".hosts");
    const path = (className, points) => createShape("path", { class: className, d: `M${points.join("L")}` });
    const buses = Map.groupBy(wires, ({ element, side }) => Number(rowOf(element).dataset.row) + Number(side === "below"));
    const lines = [...buses.values()].flatMap((ends) => {
      const y = area(rowOf(ends[0].element))[ends[0].side === "below" ? "bottom" : "top"];
      const span = (some) => [Math.min, Math.max].map((limit) => [limit(...some.map(({ element }) => area(element).x)), y]);
      const used = ends.filter(({ isUsed }) => isUsed);
      return [path("bus unused", span(ends)), ...(used.length ? [path("bus", span(used))] : [])];
    });
    const corners = (source, target) => {
      const [from, to] = [source, target].map(area);
      const [fromHost, toHost] = [source, target].map((element) => area(element.closest(".host")));
      const [fromRow, toRow] = [source, target].map((element) => area(rowOf(element)));
      if (source.matches(".client") && fromRow.top === toRow.top) return [[from.right, to.y], [toHost.left, to.y]];
      const lane = 0.55 * em;
      if (source.closest(".host") === target.closest(".host")) {
        const [edge, x] = to.y < from.y ? [from.left, fromHost.left - lane] : [from.right, fromHost.right + lane];
        return [[edge, from.y], [x, from.y], [x, to.y - 3], [edge, to.y - 3]];
      }
      const isUpwards = toRow.top < fromRow.top;
      const y = (isUpwards ? fromRow.top : fromRow.bottom) + (source.closest(".entrance") ? -4 : 4);
      const isCentral = (element) => rowOf(element).matches(".entrance");
      const leaving = isCentral(source) ? [[fromHost.x + em, fromHost.bottom], [fromHost.x + em, y]] : [[from.right, from.y + 5], [fromHost.right + lane, from.y + 5], [fromHost.right + lane, y]];
      if (isCentral(target)) return [...leaving, [toHost.x - em, y], [toHost.x - em, isUpwards ? toHost.bottom : toHost.top]];
      return [...leaving, [toHost.left - lane, y], [toHost.left - lane, to.y], [to.left, to.y]];
    };
    const arrows = [];
    const badges = [];
    hops.forEach(({ ends, number, isRefused }) => {
      const [source, target] = ends.map((id) => stops.get(id).element);
      const points = corners(source, target);
      const [[x0, y0], [x, y]] = points.slice(-2);
      const turn = `translate(${x} ${y}) rotate(${(Math.atan2(y - y0, x - x0) * 180) / Math.PI})`;
      arrows.push(path("hop", points), createShape("path", { class: "tip", d: "M2 0l-11 -7v14z", transform: turn }));
      // The number is on the part before the last turn.
      const [[x1, y1], [x2, y2]] = points.slice(-3);
      const at = `translate(${(x1 + x2) / 2} ${(y1 + y2) / 2})`;
      badges.push(createShape("g", { class: "badge", transform: at }, createShape("circle", { r: 0.68 * em }), createShape("text", {}, number)));
      target.classList.add(isRefused ? "refuses" : "reached");
    });
    grid.append(createShape("svg", { "aria-hidden": "true" }, ...lines, labelled(createShape("g", { class: "hops" }, ...arrows, ...badges), "request")));
  };

  // `buttons` has the button for each target. Returns the hops of the request that are drawn, with the names of their ends.
  return (scene, request, buttons) => {
    const previous = looks;
    [stops, wires, controls, looks] = [new Map(), [], buttons, new Set()];
    const grid = renderHosts(withNamedParts(scene), previous);
    const hosts = scene.rows.flat();
    const logs = hosts.some(({ log }) => log.length) ? renderLogGrid(hosts.map(({ name, log }) => ({ name: localize(name), boxes: log })), gettext("log index")) : null;
    const facts = scene.facts.map(({ text, isAlarming, name }) => labelled(createElement("li", { className: isAlarming ? "alarming" : "" }, localize(text)), name));
    if (hosts.some(({ parts }) => parts.some(({ standsOut }) => standsOut))) facts.push(labelled(createElement("li", { className: "quiet" }, `★ ${localize(scene.star)}`), "star"));
    stage.replaceChildren(...[grid, logs, createElement("ul", { className: "status" }, ...facts)].filter(Boolean));
    // The text is as large as the window allows. It does not grow again during a run, which would move the hosts.
    const isPresented = document.documentElement.matches(".presented");
    const layout = [hosts.length, scene.zones.length, innerWidth, innerHeight, isPresented].join();
    for (const size of (isPresented ? PRESENTED_SIZES : SIZES).filter((other) => other <= (sizes.get(layout) ?? other))) {
      sizes.set(layout, size);
      stage.style.setProperty("--size", `${size}rem`);
      if (stage.scrollHeight <= stage.clientHeight && stage.scrollWidth <= stage.clientWidth) break;
    }
    const hops = (request?.hops ?? []).map((hop) => ({ ...hop, names: hop.ends.map((id) => stops.get(id).name) }));
    drawLines(grid, hops);
    return hops;
  };
};
