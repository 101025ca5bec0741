// Draws the frames of a running cluster. See `seatrial.teaching.running.frames`. A recording has no `onMove`.
// Controls are updated in place, so that they keep the focus and can be clicked while the cluster runs.
const createRunningView = ({ names, longestTimeout }, { gettext, isChinese, capitalize }, onMove) => {
  const RADIUS = 58;
  const MIN_COLUMNS = 12;
  const query = (selector) => document.querySelector(selector);
  const localize = (pair) => pair[Number(isChinese())];
  const position = (name) => {
    const angle = (2 * Math.PI * names.indexOf(name)) / names.length;
    return [232 * Math.sin(angle), -204 * Math.cos(angle)];
  };
  const createControl = (attributes, ...children) => {
    const shape = createShape("g", { ...attributes, role: onMove ? "button" : "img" }, createShape("title", {}), ...children);
    if (!onMove) return shape;
    shape.tabIndex = 0;
    shape.onpointerdown = (event) => shape.setPointerCapture(event.pointerId); // a message moves on during a click
    shape.onclick = (event) => onMove((event.shiftKey && shape.shiftMove) || shape.move);
    shape.onkeydown = (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      shape.onclick(event);
    };
    return shape;
  };
  const setControl = (shape, state, verb, move) => {
    const label = onMove ? `${verb} ${state}` : state;
    shape.setAttribute("aria-label", label);
    shape.firstChild.textContent = label;
    shape.move = move;
  };
  const setText = (element, text) => {
    if (element.textContent !== text) element.textContent = text;
  };
  const drawn = new Map();
  const hasChanged = (part, value) => {
    const previous = drawn.get(part);
    drawn.set(part, JSON.stringify([isChinese(), value]));
    return previous !== drawn.get(part);
  };

  const links = names.flatMap((name, index) => names.slice(index + 1).map((peer) => {
    const [[x1, y1], [x2, y2]] = [name, peer].map(position);
    const lines = ["target", "body"].map((kind) => createShape("line", { class: kind, x1, y1, x2, y2 }));
    return { ends: [name, peer], shape: createControl({}, ...lines, createShape("text", { x: (x1 + x2) / 2, y: (y1 + y2) / 2 }, "✕")) };
  }));
  const nodes = names.map((name) => {
    const timer = createShape("circle", { class: "timer", r: RADIUS + 7, pathLength: 1, transform: "rotate(-90)" });
    const texts = [{ y: -29, class: "server-name" }, { y: -1 }, { y: 22 }, { y: 41, class: "tally" }].map((attributes) => createShape("text", attributes));
    const shape = createControl({ transform: `translate(${position(name)})`, "data-server": name }, createShape("circle", { class: "body", r: RADIUS }), timer, ...texts);
    return { name, shape, timer, texts, prompt: createElement("button"), isolate: createElement("button") };
  });
  const packets = new Map();
  query("#cluster").append(...[...links, ...nodes].map(({ shape }) => shape));
  query("#logs").style.setProperty("--rows", names.length + 1);
  if (onMove) query("#server-buttons").append(...nodes.flatMap(({ prompt, isolate }) => [prompt, isolate]));

  const drawServer = ({ name, role, term, vote, votes }, { shape, texts, prompt, isolate }, cuts) => {
    const [kind] = role;
    const lines = [name, localize(role), gettext("term {}", term)];
    const tally = kind === "candidate" ? "●".repeat(votes).padEnd(names.length, "○") : "";
    [...lines, tally].forEach((line, index) => setText(texts[index], line));
    shape.dataset.role = kind;
    const state = [...lines, localize(vote)].filter(Boolean).join(", ");
    if (kind === "down") setControl(shape, state, gettext("Restart:"), ["restart", name]);
    else setControl(shape, state, gettext("Crash:"), ["crash", name]);
    const setButton = (button, text, move) => {
      setText(button, text);
      button.ariaLabel = `${text} ${name}`;
      button.onclick = () => onMove(move);
    };
    if (kind === "leader") setButton(prompt, gettext("Request"), ["request", name]);
    else setButton(prompt, gettext("Time out"), ["time-out", name]);
    prompt.disabled = kind === "down";
    const peers = names.filter((peer) => peer !== name);
    const isIsolated = cuts.filter((ends) => ends.includes(name)).length === peers.length;
    setButton(isolate, isIsolated ? gettext("Reconnect") : gettext("Isolate"), ["toggle-links", name, ...peers]);
    isolate.disabled = !peers.length;
  };
  const drawLink = ({ ends, shape }, cuts) => {
    const isCut = cuts.some((cut) => cut.join() === ends.join());
    shape.dataset.cut = isCut;
    setControl(shape, ends.join("–"), isCut ? gettext("Reconnect") : gettext("Cut:"), ["toggle-links", ...ends]);
  };
  const drawLogs = (servers) => {
    const length = Math.max(MIN_COLUMNS, ...servers.map(({ log }) => log.length));
    const row = (heading, cell) => createElement("tr", {}, heading, ...Array.from({ length }, (_, index) => cell(index)));
    const entry = ({ log, commit }, index) => {
      if (index >= log.length) return createElement("span");
      const box = withEpoch(createElement("span", {}, log[index]), log[index]);
      box.dataset.committed = index < commit;
      return box;
    };
    const column = (text) => createElement("th", { scope: "col" }, text);
    query("#log-table").replaceChildren(
      row(column(gettext("index")), (index) => column(index + 1)),
      ...servers.map((server) => row(createElement("th", { scope: "row" }, server.name), (index) => createElement("td", {}, entry(server, index)))),
    );
    if (hasChanged("length", length)) query("#log-scroller").scrollLeft = length > MIN_COLUMNS ? query("#log-table").offsetWidth : 0;
  };
  const drawStatus = (events, violations) => {
    const violated = Object.keys(violations);
    const lines = events.length ? events.map(localize) : [gettext("When a ring runs out, that server starts an election.")];
    if (violated.length) lines.splice(0, lines.length, localize(violations[violated[0]]), lines[0]);
    query("#said").replaceChildren(...lines.map((line, index) => createElement("p", { ariaHidden: String(index > 0) }, capitalize(line))));
    const properties = document.querySelectorAll("[data-property]");
    properties.forEach((item) => item.classList.toggle("violated", item.dataset.property in violations));
    const summary = query("#checks summary");
    summary.textContent = violated.length ? `✕ ${gettext("Violated in this run: {}", violated.join(", "))}` : `✓ ${gettext("{} properties checked, none violated so far", properties.length)}`;
    [summary, query("#said p")].forEach((element) => element.classList.toggle("violated", violated.length > 0));
  };
  const drawPackets = (flights, messages) => {
    const gone = new Set(packets.keys());
    flights.forEach(([number, start, due]) => {
      const { ends, look: [kind, symbol], text } = messages[number];
      const [id] = text;
      const shape = packets.get(id)?.shape ?? createControl({ class: `packet ${kind}` }, createShape("circle", { class: "target", r: 10 }), createShape("circle", { class: "body", r: 16 }), createShape("text", {}, symbol));
      if (!gone.delete(id)) query("#cluster").append(shape);
      setControl(shape, localize(text), gettext("Drop:"), ["lose", id]);
      shape.shiftMove = ["duplicate", id];
      packets.set(id, { shape, ends, start, due });
    });
    gone.forEach((id) => {
      const { shape } = packets.get(id);
      if (shape === document.activeElement) query("#cluster").focus();
      shape.remove();
      packets.delete(id);
    });
  };

  return {
    drawFrame: (frame, stretch) => {
      const servers = frame.servers.map((number) => stretch.servers[number]);
      const events = frame.events.map((number) => stretch.events[number]);
      servers.forEach((server, index) => drawServer(server, nodes[index], frame.cuts));
      links.forEach((link) => drawLink(link, frame.cuts));
      drawPackets(frame.flights, stretch.messages);
      if (hasChanged("logs", servers.map(({ log, commit }) => [log, commit]))) drawLogs(servers);
      if (hasChanged("status", [events, frame.violations])) drawStatus(events, frame.violations);
    },
    // With reduced motion, rings change only with the frame, and messages stand still.
    drawMotion: (frame, time, isReduced) => {
      nodes.forEach(({ name, timer }) => {
        const left = name in frame.timers ? frame.timers[name] - (isReduced ? frame.time : time) : 0;
        timer.setAttribute("stroke-dasharray", `${left / longestTimeout} 1`);
      });
      packets.forEach(({ shape, ends, start, due }) => {
        const [[x1, y1], [x2, y2]] = ends.map(position);
        const length = Math.hypot(x2 - x1, y2 - y1);
        const margin = (RADIUS + 20) / length;
        const isCut = frame.cuts.some((cut) => ends.every((end) => cut.includes(end)));
        const progress = Math.min(isReduced ? 0.7 : (time - start) / (due - start), isCut ? 0.4 : 1);
        const along = margin + (1 - 2 * margin) * progress;
        const aside = 10 / length; // opposite directions have their own lanes
        shape.setAttribute("transform", `translate(${x1 + (x2 - x1) * along - (y2 - y1) * aside} ${y1 + (y2 - y1) * along + (x2 - x1) * aside})`);
      });
    },
  };
};
