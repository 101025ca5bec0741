// The controller of the play page on which a click runs a verb. See `seatrial.teaching.story_page`.
(async () => {
  "use strict";
  const query = (selector) => document.querySelector(selector);
  const packed = await decompress(query("#packed").textContent);
  const isLive = !packed.states;
  const formatter = createFormatter(JSON.parse(query("#narrative").textContent).messages, []);
  const { gettext, isChinese, capitalize } = formatter;
  const localize = (pair) => pair[Number(isChinese())];
  const renderPicture = createPicture(formatter);
  const PREFIX = "#story/";
  let current; // a state, with the controls that led to it in `path` and its predecessor in `parent`

  const movesOf = (path) => path.map((control) => control.move);
  const send = connect(packed.site, formatter);
  const post = (path, wants) => send({ moves: movesOf(path), wants });
  const lookUp = (path) => {
    const { to, events } = path.at(-1) ?? { to: 0 };
    const { picture, controls, ...state } = packed.states[to];
    return {
      ...state,
      events,
      controls: path.length < packed.depth ? controls : [],
      picture: picture.map((drawing) => drawing.map((line) => packed.lines[line]).join("\n")),
    };
  };
  const load = async (path, parent) => ({ ...(isLive ? await post(path) : lookUp(path)), path, parent });
  const loadSteps = async () => {
    current.steps ??= isLive ? (await post(current.path, "steps")).controls : [];
    return current.steps;
  };
  const advance = async (move) => {
    const matches = (control) => control.move === move;
    const control = current.controls.find(matches) ?? (await loadSteps()).find(matches);
    if (!control) throw new Error(gettext("That move is not possible here."));
    current = await load([...current.path, control], current);
  };

  // Handlers run one at a time, because a move may wait for the server. The page is redrawn after each.
  let queue = Promise.resolve();
  const report = (error) => query("#refusal").replaceChildren(error.message);
  const handler = (work) => () => {
    queue = queue.then(() => {
      query("#refusal").replaceChildren();
      return work();
    }).catch(report).then(() => current && draw()).catch(report);
  };

  // Rendering
  const verdict = () => {
    const count = current.path.filter((control) => control.isFailure).length;
    if (count > packed.fewest) return createElement("p", {}, gettext("Failures used: {}. Fewer are enough; try again.", count));
    return createElement("p", { className: "seen" }, "✓ ", gettext("You did it."), " ", gettext("Failures used: {}. Fewer are not enough.", count));
  };
  const drawHeadline = () => {
    const { path, events, outage, violation } = current;
    const paragraph = (text, className = "") => createElement("p", { className }, text);
    const lines = path.length
      ? [createElement("h2", {}, capitalize(localize(path.at(-1).text))), paragraph(localize(events))]
      : [createElement("h2", {}, gettext("You choose what fails.")), paragraph(gettext("Click a box or a shaded link in the picture to make it fail, and again to repair it. Tab and Enter work too."))];
    if (path.length && !violation && !events[0] && current.picture[0] === current.parent.picture[0]) lines.push(paragraph(gettext("The picture does not change.")));
    if (violation) lines.push(paragraph(`${violation[0]} ${gettext("is violated here")}: ${localize(violation[1])}`, "outage"));
    if (outage) lines.push(paragraph(gettext("An outage: {}", localize(outage)), "outage"));
    if (outage && packed.fewest !== null) lines.push(verdict());
    if (!isLive && !current.controls.length) lines.push(paragraph(gettext("This file ends here. Undo a move or start over."), "quiet"));
    query("#said").replaceChildren(...lines);
  };
  const activate = (shape, control) => {
    const title = createShape("title", {}, localize(control.text));
    const act = handler(() => advance(control.move));
    shape.prepend(title);
    shape.setAttribute("role", "button");
    shape.setAttribute("tabindex", "0");
    shape.setAttribute("aria-label", title.textContent);
    shape.dataset.focus = control.target;
    shape.addEventListener("click", act);
    shape.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      act();
    });
  };
  const renderButton = (control) => {
    const button = createElement("button", { type: "button", onclick: handler(() => advance(control.move)) }, capitalize(localize(control.text)));
    button.dataset.focus = control.move;
    return button;
  };
  const drawButtons = (controls) => {
    const opened = Array.from(document.querySelectorAll("#groups [open] summary"), (summary) => summary.textContent);
    const buttonsOf = (group) => controls.filter((control) => localize(control.group) === group).map(renderButton);
    const groups = [...new Set(controls.map((control) => localize(control.group)))].filter(Boolean);
    query("#buttons").replaceChildren(...buttonsOf(""));
    query("#groups").replaceChildren(...groups.map((group) => createElement("details", { open: opened.includes(group) }, createElement("summary", {}, group), createElement("div", {}, ...buttonsOf(group)))));
  };
  const draw = async () => {
    const steps = query("#single")?.ariaPressed === "true" ? await loadSteps() : [];
    const focused = document.activeElement?.dataset.focus;
    const figure = renderPicture({ current });
    figure.querySelector("svg").setAttribute("role", "group"); // an image would hide its buttons from screen readers
    const shapes = new Map(Array.from(figure.querySelectorAll("[data-target]"), (shape) => [shape.dataset.target, shape]));
    current.controls.filter(({ target }) => shapes.has(target)).forEach((control) => activate(shapes.get(control.target), control));
    query("#stage").replaceChildren(figure);
    drawButtons([...current.controls.filter(({ target }) => !shapes.has(target)), ...steps]);
    drawHeadline();
    query("#terminal").textContent = current.terminal.map(localize).join("\n");
    query("#moves").replaceChildren(...current.path.map((control) => createElement("li", {}, localize(control.text))));
    query("#back").disabled = !current.parent;
    query("#again").disabled = !current.parent;
    history.replaceState(null, "", PREFIX + movesOf(current.path).join("/"));
    if (focused) (query(`[data-focus="${CSS.escape(focused)}"]`) ?? query("#stage")).focus({ preventScroll: true });
  };

  // Saving
  const download = (name, text) => createElement("a", { download: name, href: URL.createObjectURL(new Blob([text])) }).click();
  const testSource = () => {
    const indent = (line) => `    ${line}`;
    const moves = [packed.opening, ...current.path.map((control) => control.code)];
    const { violation, assertions } = current;
    const ending = violation
      ? [`with pytest.raises(CheckFailed, match=${JSON.stringify(violation[0])}):`, ...moves.pop().map(indent)]
      : assertions.map((condition) => `assert ${condition}`);
    const imports = violation ? "import pytest\n\nfrom seatrial import CheckFailed, Cluster" : "from seatrial import Cluster";
    return `${imports}\n\n\n${packed.header}${[...moves.flat(), ...ending].map(indent).join("\n")}\n`;
  };
  // The graph merges equivalent states, so only the model can give the steps of the player's own path.
  const saveTrace = async () => {
    if (isLive) download("trace.json", (await post(current.path, "trace")).trace);
    else query("#refusal").append(gettext("This command saves the trace:"), createElement("code", {}, `${packed.command} --run "${location.hash}" -o trace.json`));
  };

  // Input
  const loadFromUrl = () => {
    const { hash } = location;
    if (isLive && !packed.site && /^#\d\//.test(hash)) {
      location.replace(`./${hash}`); // a link to single steps
      return;
    }
    handler(async () => {
      current = await load([]);
      const moves = hash.startsWith(PREFIX) ? hash.slice(PREFIX.length).split("/") : [];
      for (const move of moves.filter(Boolean)) await advance(move);
    })();
  };
  const undo = handler(() => { current = current.parent ?? current; });
  query("#back").addEventListener("click", undo);
  query("#again").addEventListener("click", handler(async () => { current = await load([]); }));
  query("#save-trace").addEventListener("click", handler(saveTrace));
  query("#save-test").addEventListener("click", handler(() => download("test_story.py", testSource())));
  query("#single")?.addEventListener("click", handler(() => { query("#single").ariaPressed = String(query("#single").ariaPressed !== "true"); }));
  document.addEventListener("keydown", (event) => { if (event.key === "ArrowLeft" && !event.altKey && !event.metaKey) undo(); });
  new MutationObserver(handler(() => {})).observe(document.documentElement, { attributeFilter: ["data-lang"] });
  addEventListener("hashchange", loadFromUrl);
  if (packed.first && location.hash.length <= PREFIX.length) { // shown while Python loads
    current = { ...packed.first, path: [] };
    draw();
  }
  loadFromUrl();
})();
