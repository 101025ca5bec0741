// The play page's controller: handles input, advances the run and redraws.
(async () => {
  "use strict";
  const query = (selector) => document.querySelector(selector);
  const queryAll = (selector) => Array.from(document.querySelectorAll(selector));
  const MAX_STATES = 400000; // limit of the search for a hint
  const SEARCH_TIMEOUT_MS = 60000;
  const packed = await decompress(query("#packed").textContent);
  const { texts, goal } = packed;
  const formatter = createFormatter(JSON.parse(query("#narrative").textContent).messages, texts);
  const { gettext, textAt, processName, describeAction } = formatter;
  const notice = (text, time = 8000) => {
    query("#notice").textContent = text;
    query("#notice").classList.toggle("on", text !== "");
    clearTimeout(notice.timer);
    notice.timer = setTimeout(() => query("#notice").classList.remove("on"), time);
  };

  // A live page extends its transition tables with data from the server.
  let deltaCount = 0;
  const receive = ({ growths: deltas, texts: more }) => {
    if (more !== texts) more.forEach((text) => texts.push(text));
    deltas.forEach(([model, delta]) => models[model].applyDelta(delta));
    deltaCount += deltas.length;
  };
  const send = connect(null, formatter);
  const post = (model, request) => send({ model: models.indexOf(model), ...request });
  const fetchStates = async (model, states) => receive(await post(model, { states: states.map(({ locals, messages }) => [locals, messages]), has: [deltaCount, texts.length] }));
  const models = packed.models.map((model) => new Model(model, document.body.dataset.live === undefined ? null : fetchStates));
  models.filter((model) => model.hasPictures).forEach((model) => {
    if (model.fetchStates) model.pictureOf = async ({ locals }) => (await post(model, { picture: locals })).picture;
    else if (model.pictures) model.pictureOf = (state) => lookUpPicture(model.pictures, state);
  });
  receive(packed);
  const runs = models.map((model, index) => new Run(model, index === 0 ? models[1] : null));
  for (const run of runs) await run.begin();
  let [run] = runs;
  let route = []; // the remaining actions of the current hint
  let pendingAction = null; // in "Ask first" mode, the action whose outcome is still hidden

  // Handlers run one at a time, because a step may wait for the server.
  let queue = Promise.resolve();
  const serialized = (move) => (...args) => {
    queue = queue.then(() => move(...args)).catch((error) => notice(error.message));
    return queue;
  };
  const go = (current) => {
    run.go(current);
    draw();
  };
  const jump = (current) => {
    if (!current) return;
    [route, pendingAction] = [[], null];
    go(current);
  };
  const act = async (number) => {
    const step = run.steps().find((item) => item.action === number);
    if (!step) return;
    if (!run.isAllowed(step)) {
      notice(formatter.describeBounds(run.model, step));
      return;
    }
    if (query("#ask").ariaPressed === "true" && pendingAction !== number) {
      pendingAction = number;
      query("#on").disabled = false;
      drawHeadline();
      return;
    }
    pendingAction = null;
    const isShown = route[0] === number;
    route = isShown ? route.slice(1) : [];
    notice("");
    const next = await run.after(run.current, step);
    next.isShown = isShown;
    const startAnimation = animateMessages(run.model, number);
    go(next);
    startAnimation();
  };
  const forward = () => (pendingAction !== null || route.length ? act(pendingAction ?? route[0]) : jump(run.current.last));
  const wasShown = () => run.path().some((item) => item.isShown);
  // Returns the first of the wanted steps that is not possible, if any.
  const follow = async (wanted, matches, isShown) => {
    [route, pendingAction] = [[], null];
    const missing = await run.follow(wanted, matches);
    run.path().slice(1).forEach((item) => { item.isShown = isShown; });
    return missing;
  };
  const switchModel = async (to) => {
    const [before, isShown] = [run.model, wasShown()];
    const wanted = run.path().slice(1).map((item) => item.action);
    run = to;
    const missing = await follow(wanted, (step, _, action) => run.model.actions[step.action].description === before.actions[action].description, isShown);
    draw();
    if (missing !== undefined) notice(gettext("The run cannot continue with this step: {}", describeAction(before, missing)), 60000);
  };

  // See `seatrial.teaching.step_link`. The history's entry also has the steps that were undone, which a reload keeps.
  const linkTo = (node) => `#${runs.indexOf(run)}/${run.encode(node)}${goal && run.path(node).some((item) => item.isShown) ? "/shown" : ""}`;
  const followLink = async (link) => {
    const [, number, encoded, shown] = link.match(/^#([01])\/([0-9a-z.]*)(\/shown\.?)?$/) ?? [];
    run = runs[number] ?? runs[0];
    const wanted = runs[number] ? encoded.split(".").filter(Boolean).map((index) => parseInt(index, 36)) : [];
    return await follow(wanted, (_, at, index) => at === index, Boolean(shown)) === undefined && number in runs;
  };
  const loadFromUrl = async () => {
    const link = location.hash || "#0/";
    await followLink(history.state?.furthest ?? link);
    run.current.last = null; // the steps of an earlier link are not part of this one
    const isPossible = await followLink(link);
    if (!isPossible && goal) { // the beginning of a damaged link is no solution
      run.go(run.first);
      run.first.last = null;
    }
    draw();
    notice(isPossible ? "" : gettext("The run in this link is not possible in this model."), 60000);
  };

  // Hints: search from the current state for a violation or witness.
  const hasHints = Boolean(query("#show")); // homework has none
  const isWanted = (index) => run.model.properties[index].name === (goal?.property ?? run.model.violates);
  const show = async (wanted = null) => {
    const { current, model } = run;
    const unseen = model.properties.map((_, index) => index).filter((index) => !current.since.has(index));
    const goal = wanted ?? unseen.find(isWanted) ?? unseen.find((index) => model.properties[index].witness);
    if (goal === undefined) {
      notice(gettext("All witnesses have been reached."));
      return;
    }
    const name = textAt(model.properties[goal].displayName);
    notice(gettext("Searching for a path to {} …", name), SEARCH_TIMEOUT_MS);
    const start = performance.now();
    const yieldToBrowser = () => new Promise((done) => { setTimeout(() => done(run.current === current && performance.now() - start < SEARCH_TIMEOUT_MS)); });
    const found = await model.findPath(current.state, (results) => results.some(([property]) => property === goal), MAX_STATES, yieldToBrowser, current.exceeds);
    if (run.current !== current) return;
    route = found.actions ?? [];
    const states = found.states.toLocaleString("en");
    draw();
    notice(found.actions ? gettext("{}: {} steps from here. Press → to take the highlighted step.", name, route.length)
      : found.exhausted ? gettext("{} cannot be reached from here: all {} reachable states were explored.", name, states)
        : gettext("{} was not found in the first {} states from here.", name, states));
  };

  // Rendering
  const question = () => {
    const { message, at } = run.model.actions[pendingAction];
    const about = message === undefined ? run.model.cards[at]?.[0] : processName(run.model, run.model.messages[message][1]);
    const answer = createElement("button", { type: "button", id: "answer" }, gettext("Show it"));
    answer.addEventListener("click", serialized(() => act(pendingAction)));
    return [
      createElement("h2", {}, about === undefined ? gettext("What will happen?") : gettext("What will {} do?", about)),
      createElement("p", {}, formatter.capitalize(describeAction(run.model, pendingAction)), " ", answer),
    ];
  };
  const introduction = ({ bug, hasPictures, pictureOf }) => [
    createElement("h2", {}, goal ? textAt(goal.description) : bug === undefined ? gettext("You choose every step.") : gettext("One rule is wrong. Can you show what it breaks?")),
    goal || bug === undefined ? null : createElement("p", {}, textAt(bug)),
    !hasPictures || pictureOf ? null : createElement("p", { className: "quiet" }, gettext("This file has too many states to include their pictures. Run seatrial play without -o to see them.")),
    createElement("p", {}, gettext("Each button is an enabled action. Click a message to deliver it.")),
  ];
  const violation = ({ displayName, description, cites }, text) => [
    createElement("h2", {}, formatter.capitalize(textAt(text))),
    createElement("p", {}, createElement("strong", {}, `${textAt(displayName)} ${gettext("is violated here")}`), ": ", createElement("q", {}, textAt(description)), cites ? ` (${cites})` : ""),
  ];
  const stepSummary = ({ model, current }, fresh) => {
    const changed = current.state.locals.map((_, index) => index)
      .filter((index) => model.hasChanged(index, current) && !model.processes[index][1])
      .map((index) => `${processName(model, index)}: ${textAt(model.figures[current.state.locals[index]].summary)}`);
    const sent = current.sent.filter((item) => model.senderOf(item, current.action) >= 0)
      .map((item) => gettext("{} sends “{}”", processName(model, model.senderOf(item, current.action)), textAt(model.messages[item][2])));
    return [
      createElement("h2", {}, formatter.capitalize(describeAction(model, current.action))),
      createElement("p", {}, [...changed, ...new Set(sent)].join("; ") || formatter.describePartition(model, current.state) || gettext("No process changes.")),
      ...fresh.map(([index, { text }]) => createElement("p", { className: "seen" }, `✓ ${textAt(model.properties[index].displayName)}: ${textAt(text)}`)),
    ];
  };
  const drawHeadline = () => {
    const { current, model } = run;
    const fresh = [...current.since].filter(([, { depth }]) => depth === current.depth);
    const bad = fresh.filter(([index]) => !model.properties[index].witness);
    const broken = pendingAction === null && current.parent ? bad.find(([index]) => isWanted(index)) ?? bad[0] : undefined;
    const lines = pendingAction !== null ? question()
      : !current.parent ? introduction(model)
        : broken ? violation(model.properties[broken[0]], broken[1].text) : stepSummary(run, fresh);
    if (pendingAction === null && current.deviation) lines.push(createElement("p", {}, createElement("mark", {}, gettext("The mutated rule takes effect here")), " ", formatter.describeDeviation(model, current)));
    if (!run.steps().length) lines.push(createElement("p", {}, createElement("strong", {}, gettext("No action is enabled. Undo a step or start over."))));
    if (goal && run === runs[0] && pendingAction === null && [...current.since.keys()].some(isWanted)) {
      const verdict = wasShown() ? gettext("That was the solution. Go back to the start, and try it yourself.") : `✓ ${gettext("You did it.")}`;
      lines.push(createElement("p", { className: wasShown() ? "" : "seen" }, verdict, " ", createElement("a", { href: goal.back }, gettext("Back to the lesson"))));
    }
    query("#said").className = broken ? "broken" : current.parent || pendingAction !== null ? "" : "start";
    query("#said").replaceChildren(...lines.filter((line) => line !== null));
  };
  const drawProperties = () => {
    const { current, model } = run;
    const listItems = (isWitness) => model.properties.flatMap(({ name, displayName, description, cites, witness }, index) => {
      const since = current.since.get(index);
      const isBesideThePoint = goal && !isWanted(index) && (witness || !since); // an exercise lists its goal, and any violation
      if (witness !== isWitness || isBesideThePoint) return [];
      const [className, sign, status] = since ? (witness ? ["seen", "✓", gettext("reached")] : ["fails", "✗", gettext("violated")])
        : witness ? ["unseen", "○", gettext("not reached yet")] : ["holds", "✓", gettext("holds")];
      const button = createElement("button", { type: "button", title: `${name}: ${textAt(description)}${cites ? ` (${cites})` : ""}`, disabled: Boolean(since) || !hasHints }, createElement("i", { ariaHidden: "true" }, sign), textAt(displayName), createElement("span", { className: "hidden" }, ` ${status}`));
      button.addEventListener("click", () => show(index));
      return [createElement("li", { className }, button, since && !witness ? createElement("p", {}, `${gettext("Step {}", since.depth)}: ${textAt(since.text)}`) : null)];
    });
    const sections = [[gettext("Properties"), listItems(false)], [gettext("Witnesses"), listItems(true)]].filter(([, items]) => items.length || !goal);
    const lists = sections.flatMap(([title, items]) => [createElement("h2", {}, title), createElement("ul", {}, ...items)]);
    if (model.liveness.length && !goal) {
      const names = model.liveness.map(([name, description]) => createElement("li", { title: textAt(description) }, textAt(name)));
      lists.push(createElement("h2", {}, gettext("Not checked here")), createElement("p", {}, gettext("A finite run cannot violate these liveness properties:")), createElement("ul", { className: "unjudged" }, ...names));
    }
    // The headline states the goal only until the first step.
    if (goal && current.parent) lists.unshift(createElement("h2", {}, gettext("Your turn")), createElement("p", { id: "goal" }, textAt(goal.description)));
    query("#statements").replaceChildren(...lists);
  };
  const drawStage = createStage(formatter, serialized(act));
  const drawTrack = createTimeline(formatter, serialized(jump));
  const timeline = () => {
    const nodes = run.path();
    while (nodes.at(-1).last) nodes.push(nodes.at(-1).last);
    return nodes;
  };
  const draw = () => {
    const focused = document.activeElement?.closest("#stage [data-action]")?.dataset.action;
    const { current } = run;
    drawHeadline();
    drawStage(run, route[0]);
    drawProperties();
    drawTrack(run, timeline());
    controls.show(current.depth, timeline().length - 1, { canGoOn: Boolean(current.last) || route.length > 0 });
    queryAll("[data-model]").forEach((button) => button.setAttribute("aria-pressed", String(runs[button.dataset.model] === run)));
    history.replaceState({ furthest: linkTo(timeline().at(-1)) }, "", linkTo(current));
    fitLecture();
    if (focused) (query(`#stage [data-action="${focused}"]`) ?? query("#stage")).focus({ preventScroll: true });
  };

  // Input
  const controls = createControls({
    first: serialized(() => jump(run.first)),
    back: serialized(() => jump(run.current.parent)),
    on: serialized(forward),
    end: serialized(() => jump(timeline().at(-1))),
    seek: serialized((depth) => jump(timeline()[depth])),
  });
  query("#show")?.addEventListener("click", () => (route.length ? serialized(forward)() : show().catch((error) => notice(error.message))));
  const cite = async () => {
    if (!run.model.fetchStates) throw new Error(formatter.describeCiting(packed.command, linkTo(run.current)));
    return (await post(run.model, { link: location.hash })).citation;
  };
  createCitation(cite, gettext("Preparing the citation …"));
  query("#link").addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(location.href);
      notice(gettext("The link to this run was copied."));
    } catch {
      notice(gettext("Copy the URL from the address bar to share this run."));
    }
  });
  query("#ask").addEventListener("click", () => {
    query("#ask").ariaPressed = String(query("#ask").ariaPressed !== "true");
    pendingAction = null;
    drawHeadline();
  });
  queryAll("[data-model]").forEach((button) => button.addEventListener("click", serialized(() => switchModel(runs[button.dataset.model]))));
  document.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || query("dialog[open]")) return;
    if (/^[1-9a-z]$/.test(event.key)) {
      document.body.classList.add("keys");
      query(`#stage [data-key="${event.key}"]`)?.click();
    }
  });
  new MutationObserver(draw).observe(document.documentElement, { attributeFilter: ["data-lang"] });
  addEventListener("hashchange", serialized(loadFromUrl));
  serialized(loadFromUrl)();
})();
