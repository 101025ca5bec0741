// The controller of the play page on which a click runs a verb. See `seatrial.teaching.story_page`.
(async () => {
  "use strict";
  const query = (selector) => document.querySelector(selector);
  const packed = await decompress(query("#packed").textContent);
  const isLive = !packed.states;
  const formatter = createFormatter(JSON.parse(query("#narrative").textContent).messages, []);
  const { gettext, isChinese, capitalize } = formatter;
  const localize = (pair) => pair[Number(isChinese())];
  const drawCluster = createCluster(query("#stage"), formatter);
  const PREFIX = "#story/"; // of the links of earlier releases
  const MODEL_OF_UNNUMBERED_LINKS = "1"; // as in `seatrial.stored.corrections`
  const SHAPE = ["topology", "control-planes", "members", "zones"].map((id) => query(`#${id}`));
  let origin = {}; // the `trace` or the `cluster` of the link, and the `model` of its moves
  let stored = {}; // the site's scenes by step, which are shown while Python loads
  let current; // a state, at a `step` of the trace and after the controls in `path`
  let ahead = []; // the controls that were undone
  let chosenRequest = null;

  const isSingle = () => query("#single")?.ariaPressed === "true";
  const movesOf = (path) => path.map((control) => control.move);
  const send = connect(packed.site, formatter);
  const post = ({ step, path }, wants) => send({ ...origin, step, moves: movesOf(path), isSingle: isSingle(), wants });
  const lookUp = (path) => {
    const { to, events } = path.at(-1) ?? { to: 0 };
    const { controls, ...state } = packed.states[to];
    return { ...state, events, step: 0, about: { stops: [0], model: packed.model }, controls: path.length < packed.depth ? controls : [] };
  };
  const go = async (step, path) => {
    const known = !path.length && !isSingle() && stored[step ?? Object.keys(stored)[0]];
    current = { ...(known || (isLive ? await post({ step, path }, "scene") : lookUp(path))), path };
    if (path.length) path.at(-1).isRefused = Boolean(current.refusal);
    chosenRequest = null;
  };
  const loadSteps = async () => {
    current.steps ??= isLive ? (await post(current, "steps")).controls : [];
    return current.steps;
  };
  const advance = async (move) => {
    const matches = (control) => control.move === move;
    const control = current.controls.find(matches) ?? (await loadSteps()).find(matches);
    if (!control) throw new Error(gettext("That move is not possible here."));
    await go(current.step, [...current.path, { ...control }]);
    ahead = [];
  };
  // A link stays in the address until it has opened, or the player moves. Until then, a lecture shows a still picture.
  const markOpening = (isOpening) => document.documentElement.toggleAttribute("data-opening", isOpening);
  const makeMove = async (move) => {
    await advance(move);
    markOpening(false);
  };

  // The positions of the slider: the stops of the trace, up to where the viewer has taken over, and then the moves.
  const positions = () => {
    const { step, path, about: { stops } } = current;
    const moves = [...path, ...ahead];
    const all = isSingle() ? Array.from({ length: stops.at(-1) + 1 }, (_, index) => index) : [...new Set([...stops, step])].sort((a, b) => a - b);
    const steps = all.filter((other) => !moves.length || other <= step);
    return { moves, steps, position: steps.indexOf(step) + path.length, last: steps.length - 1 + moves.length };
  };
  const seek = async (wanted) => {
    const { moves, steps, last } = positions();
    const position = Math.max(0, Math.min(wanted, last));
    const count = position - (steps.length - 1);
    await go(steps[position] ?? steps.at(-1), moves.slice(0, Math.max(count, 0)));
    ahead = count < 0 || (origin.trace && !count) ? [] : moves.slice(count); // back in the trace, it goes on as recorded
  };

  // Handlers run one at a time, because a move may wait for the server. The page is redrawn after each.
  let queue = Promise.resolve();
  const report = (error) => {
    query("#opening")?.remove();
    query("#refusal").replaceChildren(capitalize(error.message));
  };
  const handler = (work) => (...values) => {
    queue = queue.then(() => {
      query("#refusal").replaceChildren();
      return work(...values);
    }).catch(report).then(() => current && draw()).catch(report);
  };

  // Rendering
  const paragraph = (text, className = "") => createElement("p", { className }, text);
  const verdict = () => {
    const count = current.path.filter((control) => control.isFailure).length;
    if (count > packed.fewest) return paragraph(gettext("Failures used: {}. Fewer are enough; try again.", count));
    return paragraph(`✓ ${gettext("You did it.")} ${gettext("Failures used: {}. Fewer are not enough.", count)}`, "seen");
  };
  const hasTargets = () => current.controls.some(({ target }) => target);
  const invitation = () => {
    const { scene, controls } = current;
    const hosts = scene.rows.flat().map(({ target }) => target);
    const kinds = [
      [gettext("a host"), hosts],
      [gettext("a zone"), scene.zones.map(({ target }) => target)],
      [gettext("a link"), hosts.flatMap((host) => [`${host} above`, `${host} below`])],
    ].filter(([, targets]) => controls.some(({ target }) => target && targets.includes(target)));
    if (!kinds.length) return gettext("Choose a failure from the list.");
    const shapes = new Intl.ListFormat(isChinese() ? "zh-Hant" : "en-GB", { type: "disjunction" }).format(kinds.map(([name]) => name));
    return packed.depth === 1 ? gettext("Click {} to make it fail.", shapes) : gettext("Click {} to make it fail, and again to repair it.", shapes);
  };
  const drawHeadline = () => {
    const { path, title, events, outage, violation, finding, refusal, about, availability } = current;
    const heading = finding?.[1] ?? path.at(-1)?.text ?? title;
    const lines = [createElement("h2", { className: finding ? "outage" : "" }, heading ? capitalize(localize(heading)) : gettext("You choose what fails."))];
    if (!heading) lines.push(paragraph(invitation()));
    else if (refusal) lines.push(paragraph(localize(refusal), "outage"));
    else if (availability) lines.push(paragraph(localize(availability)));
    else if (events[0]) lines.push(paragraph(capitalize(localize(events))));
    else if (title && current.step === about.stops[0]) lines.push(paragraph(gettext("Press → to see what happens, or click a host to take over.")));
    const latest = path.findLast(({ isRefused }) => !isRefused);
    const isFault = latest && (latest.target || /^(stop|start|cut):/.test(latest.move));
    if (about.shape && isFault && !violation) lines.push(paragraph(gettext("The cluster reacts when time passes."), "quiet"));
    if (about.bugStep && about.bugStep <= current.step) {
      const isNow = about.bugStep === current.step && !path.length;
      lines.push(paragraph(`◆ ${isNow ? gettext("The planted bug acts here") : gettext("The planted bug acted in step {}", about.bugStep)}`));
    }
    if (finding) lines.push(paragraph(`${finding[0]} ${gettext("is violated here")}`, "quiet"));
    else if (violation) lines.push(paragraph(`${violation[0]} ${gettext("is violated here")}: ${localize(violation[1])}`, "outage"));
    if (outage) lines.push(paragraph(gettext("An outage: {}", localize(outage)), "outage"));
    if (outage && packed.fewest !== null) lines.push(current.isSolved ? verdict() : paragraph(gettext("That is not the outage that this exercise asks for.")));
    if (about.model < packed.model) lines.push(paragraph(gettext("This link plays on the model of an earlier release."), "quiet"));
    if (!isLive && !current.controls.length) lines.push(paragraph(gettext("This file ends here. Undo a move or start over."), "quiet"));
    query("#said").replaceChildren(...lines);
    // The heading of a trace no longer holds once the viewer has taken over.
    const subject = about.heading && (path.length ? gettext("You choose what fails.") : capitalize(localize(about.heading)));
    query("#heading").textContent = [subject, about.mutant].filter(Boolean).join(" · ");
    query("#heading").hidden = !about.heading;
    query("#subject").hidden = Boolean(about.heading);
  };
  const drawShape = () => {
    const { shape } = current.about;
    query("#shape").hidden = !shape;
    if (!shape) return;
    SHAPE.forEach((select, index) => {
      if (!Array.from(select.options).some(({ value }) => value === shape[index])) select.append(createElement("option", {}, shape[index]));
      select.value = shape[index];
    });
    query("#members").disabled = shape[0] === "stacked";
    query("#scenario").textContent = `kubernetes-${shape[0]}`;
  };
  const renderButton = (focus, text, action, attributes = {}) => {
    const button = createElement("button", { type: "button", onclick: handler(action), ...attributes }, text);
    button.dataset.focus = focus;
    return button;
  };
  const drawButtons = (controls) => {
    const opened = Array.from(document.querySelectorAll("#groups [open] summary"), (summary) => summary.textContent);
    const buttonsOf = (group) => controls.filter((control) => localize(control.group) === group).map(({ move, text }) => renderButton(move, capitalize(localize(text)), () => makeMove(move)));
    const groups = [...new Set(controls.map((control) => localize(control.group)))].filter(Boolean).sort();
    query("#buttons").replaceChildren(...buttonsOf(""));
    query("#groups").replaceChildren(...groups.map((group) => createElement("details", { open: opened.includes(group) || !hasTargets() }, createElement("summary", {}, group), createElement("div", {}, ...buttonsOf(group)))));
  };
  // One request is drawn at a time: at first the user's, if there is one. Returns the controls that have no shape.
  const drawStage = () => {
    const { scene, controls } = current;
    const { requests } = scene;
    const index = chosenRequest ?? Math.max(0, requests.findLastIndex(({ hops }) => hops[0]?.ends[0] === scene.client));
    const buttons = new Map(controls.filter(({ target }) => target).map(({ target, move, text }) => (
      [target, renderButton(target, "", () => makeMove(move), { title: localize(text), ariaLabel: localize(text) })]
    )));
    const hops = drawCluster(scene, requests[index], buttons);
    const turn = (by, symbol, ariaLabel) => renderButton(symbol, symbol, () => { chosenRequest = (index + by + requests.length) % requests.length; }, { ariaLabel });
    const pager = requests.length > 1 ? [turn(-1, "‹", gettext("Previous request")), `${index + 1}/${requests.length}`, turn(1, "›", gettext("Next request"))] : [];
    const items = [...Map.groupBy(hops, ({ number }) => number)].map(([number, same]) => createElement(
      "li",
      {},
      createElement("i", {}, number),
      createElement("span", {}, number === 1 ? `${same[0].names[0]} → ` : "→ ", same.map(({ names }) => names[1]).join(", "), same.at(-1).isRefused ? createElement("b", { className: "outage" }, ` ✕ ${gettext("stops here")}`) : null),
    ));
    query("#request").hidden = !hops.length;
    if (hops.length) query("#request").replaceChildren(createElement("p", {}, createElement("b", {}, capitalize(localize(requests[index].label))), ...pager), createElement("ol", {}, ...items));
    return controls.filter(({ target }) => !buttons.get(target)?.isConnected);
  };
  const address = () => {
    const story = movesOf(current.path).join("/");
    const { trace, cluster } = origin;
    const fields = Object.entries({ model: String(current.about.model), trace, cluster, step: trace && String(current.step), story }).filter(([, value]) => value);
    return checkedLink(fields.map(([name, value]) => `${name}=${encodeURIComponent(value).replaceAll("%3A", ":")}`).join("/"));
  };
  const draw = async () => {
    const steps = isSingle() ? await loadSteps() : [];
    const focused = document.activeElement?.dataset.focus;
    drawHeadline();
    drawShape();
    drawButtons([...drawStage(), ...steps]);
    query("#terminal").textContent = current.terminal.map(localize).join("\n");
    query("#moves").replaceChildren(...current.path.map((control) => createElement("li", {}, localize(control.text))));
    const { position, last, steps: stops } = positions();
    bar.mark(stops.includes(current.about.bugStep) ? [stops.indexOf(current.about.bugStep) / last] : []);
    const isInTrace = origin.trace && !current.path.length;
    bar.show(position, last, isInTrace ? { label: gettext("step {} of {}", current.step, current.about.stops.at(-1)) } : {});
    if (!query("[data-opening]")) history.replaceState({ ahead }, "", address()); // a reload keeps the undone moves
    if (focused) (query(`[data-focus="${CSS.escape(focused)}"]`) ?? query("#stage")).focus({ preventScroll: true });
  };

  // Saving
  const download = (name, text) => createElement("a", { download: name, href: URL.createObjectURL(new Blob([text])) }).click();
  const testSource = ({ header, opening }) => {
    const indent = (line) => `    ${line}`;
    const moves = [opening, ...current.path.filter(({ isRefused }) => !isRefused).map((control) => control.code)];
    const { violation, assertions } = current;
    const ending = violation
      ? [`with pytest.raises(CheckFailed, match=${JSON.stringify(violation[0])}):`, ...moves.pop().map(indent)]
      : assertions.map((condition) => `assert ${condition}`);
    const imports = violation ? "import pytest\n\nfrom seatrial import CheckFailed, Cluster" : "from seatrial import Cluster";
    return `${imports}\n\n\n${header}${[...moves.flat(), ...ending].map(indent).join("\n")}\n`;
  };
  // The graph merges equivalent states, so only the model can give the steps of the player's own path.
  const saveTrace = async () => {
    if (isLive) download("trace.json", (await post(current, "trace")).trace);
    else query("#refusal").append(gettext("This command saves the trace:"), createElement("code", {}, `${packed.command} --run "${address()}" -o trace.json`));
  };

  const cite = async () => {
    await queue;
    if (!isLive) throw new Error(formatter.describeCiting(packed.command, address()));
    return (await post(current, "citation")).citation;
  };
  createCitation(cite, gettext("Preparing the citation …"));

  // Input
  const readLink = async (hash) => {
    if (!hash || hash.startsWith(PREFIX)) return { story: hash.slice(PREFIX.length) };
    const checked = readCheckedLink(hash);
    if (checked && (isLive || !(checked.trace || checked.cluster))) return checked;
    if (!isLive && (checked || /^#v[12]\//.test(hash))) throw new Error(gettext("This file cannot play that link. Open it on the site that made it."));
    if (!isLive) throw new Error(gettext("this link is damaged or incomplete; copy the whole link again"));
    const [, trace, step] = hash.match(/^#v1\/trace=([\w-]+)(?:\/step=(\d+))?$/) ?? [];
    return trace ? { trace, step } : send({ wants: "fields", link: hash });
  };
  const loadStored = async () => {
    if (origin.model) return {};
    if (!origin.trace) return packed.first && !origin.cluster ? { 0: packed.first } : {};
    if (!packed.site?.previews.includes(origin.trace)) return {};
    return fetch(`${origin.trace}.json`).then((response) => response.json()).catch(() => ({}));
  };
  const open = async ({ trace, cluster, step, story = "", model = MODEL_OF_UNNUMBERED_LINKS }) => {
    origin = { trace, cluster, model: story ? model : undefined }; // without moves, the newest model will do
    stored = await loadStored();
    await go(step === undefined ? undefined : Number(step), []);
    ahead = [];
    if (packed.site) post(current, "opening").catch(report); // starts Python
    for (const move of story.split("/").filter(Boolean)) await advance(move);
  };
  const loadFromUrl = () => {
    const { hash } = location;
    if (isLive && !packed.site && /^#\d\//.test(hash)) {
      location.replace(`./${hash}`); // a link to single steps
      return;
    }
    const undone = history.state?.ahead ?? [];
    markOpening(true);
    handler(async () => {
      try {
        await open(await readLink(hash));
      } catch (error) {
        await open({}); // so that neither the previous run nor a part of this one is taken for the link's
        throw error;
      }
      ahead = undone;
      markOpening(false);
    })();
  };
  const moving = (target) => handler((value) => current && seek(target(positions(), value)));
  const bar = createControls({
    first: moving(() => 0),
    back: moving(({ position }) => position - 1),
    on: moving(({ position }) => position + 1),
    end: moving(({ last }) => last),
    seek: moving((_, position) => position),
  });
  const restart = (fields) => handler(async () => {
    const before = [origin, stored];
    await open(fields).catch((error) => {
      [origin, stored] = before;
      throw error;
    });
    markOpening(false);
  })();
  SHAPE.forEach((select) => select.addEventListener("change", () => restart({ cluster: SHAPE.map(({ value }) => value).join(":") })));
  query("#again").addEventListener("click", () => restart(origin));
  query("#save-trace").addEventListener("click", handler(saveTrace));
  query("#save-test").addEventListener("click", handler(async () => download("test_story.py", testSource(isLive ? await post(current, "opening") : packed))));
  query("#single")?.addEventListener("click", handler(() => { query("#single").ariaPressed = String(!isSingle()); }));
  new MutationObserver(handler(() => {})).observe(document.documentElement, { attributeFilter: ["data-lang"] });
  addEventListener("resize", () => current && drawStage());
  addEventListener("hashchange", loadFromUrl);
  loadFromUrl();
})();
