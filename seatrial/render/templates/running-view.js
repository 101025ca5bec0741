// Draws the frames of one run. See `seatrial.teaching.running.frames`. A recording has no `onMove`.
// Controls are updated in place, so that they keep the focus and can be clicked while the cluster runs.
const createRunningView = ({ names, longestTimeout, properties, script }, formatter, { onMove, onInspect, isInspecting }) => {
  const RADIUS = 58;
  const { gettext, isChinese, capitalize } = formatter;
  const query = (selector) => document.querySelector(selector);
  const localize = (pair) => pair[Number(isChinese())];
  const position = (name) => {
    const angle = (2 * Math.PI * names.indexOf(name)) / names.length;
    return [232 * Math.sin(angle), -204 * Math.cos(angle)];
  };
  const degrees = (ends) => {
    const [[x1, y1], [x2, y2]] = ends.map(position);
    return (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
  };
  // A point between two servers, in the lane of that direction.
  const along = (ends, share) => {
    const [[x1, y1], [x2, y2]] = ends.map(position);
    const length = Math.hypot(x2 - x1, y2 - y1);
    const margin = (RADIUS + 20) / length;
    const ahead = margin + (1 - 2 * margin) * share;
    const aside = 12 / length;
    return `${x1 + (x2 - x1) * ahead - (y2 - y1) * aside} ${y1 + (y2 - y1) * ahead + (x2 - x1) * aside}`;
  };
  const createControl = (subject, attributes, ...children) => {
    const shape = createShape("g", { ...attributes, role: "button", tabindex: 0 }, createShape("title", {}), ...children);
    shape.onpointerdown = (event) => shape.setPointerCapture(event.pointerId); // a message moves on during a click
    shape.onclick = (event) => (isInspecting() ? onInspect(subject) : onMove((event.shiftKey && shape.shiftMove) || shape.move));
    shape.oncontextmenu = (event) => {
      event.preventDefault();
      onInspect(subject);
    };
    shape.onkeydown = (event) => {
      if (event.key === "Enter") shape.onclick(event);
    };
    return shape;
  };
  const setControl = (shape, state, verb, move) => {
    const label = `${isInspecting() ? gettext("Inspect:") : verb} ${state}`;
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
  const has = (list, ends) => list.some((other) => other.join() === ends.join());
  const isCut = (frame, ends) => has(frame.cuts, ends.toSorted());

  const links = names.flatMap((name, index) => names.slice(index + 1).map((peer) => {
    const ends = [name, peer];
    const [[x1, y1], [x2, y2]] = ends.map(position);
    const lines = ["target", "body"].map((kind) => createShape("line", { class: kind, x1, y1, x2, y2 }));
    const barriers = [ends, ends.toReversed()].map((direction) => {
      const transform = `translate(${along(direction, 0.4)}) rotate(${degrees(direction)})`;
      return { direction, shape: createShape("path", { class: "barrier", d: "M-26 0h40m-11-8l11 8l-11 8M20-11v22", transform }) };
    });
    const cross = createShape("text", { x: (x1 + x2) / 2, y: (y1 + y2) / 2 }, "✕");
    return { ends, barriers, shape: createControl({ ends }, {}, ...lines, cross, ...barriers.map(({ shape }) => shape)) };
  }));
  const nodes = names.map((name) => {
    const timer = createShape("circle", { class: "timer", r: RADIUS + 7, pathLength: 1, transform: "rotate(-90)" });
    const texts = [{ y: -31, class: "server-name" }, { y: -4 }, { y: 18 }, { y: 39, class: "tally" }].map((attributes) => createShape("text", attributes));
    // The spaces are not drawn. Without them, the lines would read as one word, which the label lacks.
    const shape = createControl({ server: name }, { transform: `translate(${position(name)})`, "data-server": name, "data-name": name }, createShape("circle", { class: "body", r: RADIUS }), timer, ...texts.flatMap((text) => [text, " "]));
    return { name, shape, timer, texts, prompt: createElement("button"), isolate: createElement("button") };
  });
  const packets = new Map();
  query("#cluster").replaceChildren(...[...links, ...nodes].map(({ shape }) => shape));
  query("#cluster").viewBox.baseVal.height = names.length === 3 ? 460 : 550; // a triangle leaves the bottom empty
  query("#logs").style.setProperty("--rows", names.length + 1);
  query("#server-buttons").replaceChildren(...(onMove ? nodes.flatMap(({ prompt, isolate }) => [prompt, isolate]) : []));

  const drawServer = ({ name, role, term, vote, votes }, { shape, texts, prompt, isolate }, cuts) => {
    const [kind] = role;
    const lines = [name, localize(role), gettext("term {}", term)];
    const isCandidate = kind.endsWith("candidate");
    const tally = isCandidate ? "●".repeat(votes).padEnd(names.length, "○") : "";
    [...lines, tally].forEach((line, index) => setText(texts[index], line));
    shape.dataset.role = kind;
    const state = [...lines, isCandidate ? gettext("{} of {} votes", votes, names.length) : localize(vote)].filter(Boolean).join(", ");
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
  const drawLink = ({ ends, barriers, shape }, frame) => {
    const isBlocked = barriers.map((barrier) => barrier.shape.classList.toggle("blocked", has(frame.oneWay, barrier.direction)));
    const isBroken = isCut(frame, ends) || isBlocked.every(Boolean);
    shape.dataset.cut = isCut(frame, ends);
    setControl(shape, ends.join("–"), isBroken ? gettext("Reconnect") : gettext("Cut:"), ["toggle-links", ...ends]);
  };
  const drawLogs = (servers) => {
    query("#log-table").replaceChildren(...renderLogs(servers, formatter, onInspect));
    const length = Math.max(...servers.map(({ log }) => log.length));
    if (!hasChanged("length", length)) return;
    // Scroll just far enough to show the end of the longest log.
    const end = query("#log-table").rows[0].cells[length + 1];
    query("#log-scroller").scrollLeft = end.offsetLeft + end.offsetWidth - query("#log-scroller").clientWidth;
  };
  // While a script plays, its steps are the headlines, and its outcome comes last.
  const headlines = (frame, events) => {
    const lines = events.map(localize);
    const [violation] = Object.values(frame.violations);
    const ending = frame.step === script?.steps && script.ending;
    if (ending && ending.step < script.steps) return { lines: [lines[0], gettext("Step {}: {}", ending.step, localize(ending.text))], isViolation: false };
    if (ending) {
      const isRepeated = ending.loop !== null && ending.loop < script.steps;
      const detail = isRepeated ? gettext("Steps {} to {} repeat forever.", ending.loop + 1, script.steps) : lines[0];
      return { lines: [localize(ending.text), detail], isViolation: ending.isViolation };
    }
    if (violation && frame.step === null) return { lines: [localize(violation), lines[0]], isViolation: true };
    if (lines.length) return { lines, isViolation: false };
    return { lines: [frame.step === null ? gettext("When a ring runs out, that server starts an election.") : gettext("The initial state")], isViolation: false };
  };
  const drawStatus = (frame, events) => {
    const { lines, isViolation } = headlines(frame, events);
    query("#said").replaceChildren(...lines.filter(Boolean).map((line, index) => createElement("p", { ariaHidden: String(index > 0) }, capitalize(line))));
    query("#said p").classList.toggle("violated", isViolation);
    const cited = isViolation && frame.step !== null ? [script.ending.property] : [];
    const violated = [...new Set([...cited, ...Object.keys(frame.violations)])];
    query("#checks ul").replaceChildren(...properties.map((name) => createElement("li", { className: violated.includes(name[0]) ? "violated" : "" }, localize(name))));
    const summary = query("#checks summary");
    summary.textContent = violated.length ? `✕ ${gettext("Violated in this run: {}", violated.join(", "))}` : `✓ ${gettext("{} safety properties checked, none violated so far", properties.length)}`;
    summary.classList.toggle("violated", violated.length > 0);
  };
  const drawBug = ({ bug, time, step }) => {
    query("#bug").hidden = !bug;
    if (!bug) return;
    const isNow = bug.time === time;
    const isStudents = Boolean(window.frameElement?.recording); // see exercises.js
    const here = isStudents ? gettext("Your rule differs from Raft's here") : gettext("The planted bug acts here");
    const inStep = isStudents ? gettext("Your rule differed from Raft's in step {}", bug.step) : gettext("The planted bug acted in step {}", bug.step);
    const earlier = bug.step === null ? gettext("The planted bug acted at {} ms", Math.ceil(bug.time / 1000)) : inStep;
    query("#bug").className = isNow ? "now" : "";
    query("#bug").replaceChildren(createElement("b", {}, `◆ ${isNow ? here : earlier}`), isNow || step === null ? ` · ${localize(bug.text)}` : "");
  };
  const createPacket = ({ ends, look: [kind, symbol], text }) => {
    const arrow = createShape("path", { class: "arrow", d: "M13-11L29 0L13 11z", transform: `rotate(${degrees(ends)})` });
    const circles = [createShape("circle", { class: "target", r: 10 }), createShape("circle", { class: "body", r: 16 })];
    return createControl({ message: text[0] }, { class: `packet ${kind}` }, arrow, ...circles, createShape("text", {}, symbol));
  };
  const drawPackets = (flights, messages) => {
    const gone = new Set(packets.keys());
    flights.forEach(([number, start, due]) => {
      const { ends, text } = messages[number];
      const [id] = text;
      const shape = packets.get(id)?.shape ?? createPacket(messages[number]);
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
      links.forEach((link) => drawLink(link, frame));
      drawPackets(frame.flights, stretch.messages);
      drawBug(frame);
      if (hasChanged("logs", servers.map(({ log, values, committed, compacted, progress }) => [log, values, committed, compacted, progress]))) drawLogs(servers);
      if (hasChanged("status", [events, frame.violations, frame.step])) drawStatus(frame, events);
    },
    // With reduced motion, rings change only with the frame, and messages stand still.
    drawMotion: (frame, time, isReduced) => {
      const elapsed = isReduced ? 0 : time - frame.time;
      const shareLeft = (name) => {
        if (frame.step === null) return name in frame.timers ? (frame.timers[name] - frame.time - elapsed) / longestTimeout : 0;
        return Math.max(0, (script.rings[frame.step][name] ?? 0) - elapsed / script.stepTime) / script.fullRing;
      };
      nodes.forEach(({ name, timer }) => {
        timer.setAttribute("stroke-dasharray", `${shareLeft(name)} 1`);
      });
      packets.forEach(({ shape, ends, start, due }) => {
        const isBlocked = isCut(frame, ends) || has(frame.oneWay, ends);
        // In a lecture, a message waits beside its sender until the step that delivers it.
        const isWaiting = frame.step !== null && window.frameElement?.focusNames;
        const departure = isWaiting ? due - script.stepTime : start;
        const travelled = Math.max(0, (isReduced ? frame.time : time) - departure) / (due - departure);
        const progress = Math.min(isReduced && frame.step === null ? 0.7 : travelled, isBlocked ? 0.4 : 1);
        shape.setAttribute("transform", `translate(${along(ends, progress)})`);
        shape.classList.toggle("undelivered", frame.step !== null && due > script.steps * script.stepTime); // the script never needs it
      });
    },
  };
};
