// Shows one screen of a lecture at a time, with a live player in a frame below it. See `seatrial.teaching.lecture`.
(() => {
  "use strict";
  const PATIENCE_MS = 400; // how long a player may take to open a screen before the still picture replaces it
  const MAX_PLAYED_STEPS = 3;
  const query = (selector) => document.querySelector(selector);
  const root = document.documentElement;
  const { gettext } = createFormatter(JSON.parse(query("#narrative").textContent).messages, []);
  const screens = Array.from(query("#screens").children);
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  const frames = new Map(); // by the URL of their page, so that Python starts only once for each player
  let current = screens[0];
  let frame = null; // the frame of the current screen
  let isTakenOver = false;
  let patience; // the timer for PATIENCE_MS

  // Only a web server gives a page access to its frames. Without one, the still pictures are shown.
  const playerOf = (screen) => (location.protocol === "file:" ? undefined : screen.dataset.player);

  // A presented player shows only its picture, and fades whatever is not lit. See presented.css.
  const emphasize = (page) => {
    const focus = JSON.parse(current.dataset.focus);
    for (const element of page.querySelectorAll("[data-name]")) {
      const { name } = element.dataset;
      const host = element.parentElement.dataset.name;
      element.classList.toggle("lit", focus.includes(name) || focus.includes(`${host}/${name}`));
    }
    page.documentElement.classList.toggle("presented", !isTakenOver);
    // Votes and clients are drawn once, in the still picture.
    const marks = current.querySelector(".marks");
    const copy = page.querySelector(".marks");
    if (copy?.isEqualNode(marks)) return;
    copy?.remove();
    if (marks) page.querySelector("#cluster")?.append(page.importNode(marks, true));
  };
  const copySettings = (page) => {
    if (page.documentElement.dataset.lang !== root.dataset.lang) page.querySelector(`[data-speak="${root.dataset.lang}"]`)?.click();
    if (root.dataset.theme) page.documentElement.dataset.theme = root.dataset.theme;
  };
  // A player that waits for Python still shows an earlier screen, which must not appear below this sentence.
  const watchOpening = () => {
    const isOpening = () => Boolean(frame?.contentDocument.querySelector("[data-opening]"));
    clearTimeout(patience);
    if (!isOpening()) document.body.classList.remove("waiting");
    patience = setTimeout(() => document.body.classList.toggle("waiting", isOpening()), PATIENCE_MS);
  };
  // The teacher may have changed settings that would alter the following screens.
  const resetPlayer = (page) => {
    page.querySelector(':is(#single, #inspect)[aria-pressed="true"]')?.click();
    page.querySelector("dialog")?.close();
    page.querySelectorAll("#speed").forEach((select) => { select.value = "1"; });
  };
  const createFrame = (url) => {
    const created = createElement("iframe", { src: url, title: gettext("The live model") });
    created.addEventListener("load", () => {
      const page = created.contentDocument;
      // The players replace their elements whenever they draw.
      new MutationObserver(() => emphasize(page)).observe(page.body, { childList: true, subtree: true });
      new MutationObserver(watchOpening).observe(page.documentElement, { attributeFilter: ["data-opening"] });
      page.querySelector("header").hidden = true; // the lecture's settings apply
      page.addEventListener("keydown", onKey, { capture: true });
      copySettings(page);
      emphasize(page);
      watchOpening();
      created.classList.add("loaded");
      created.contentWindow.dispatchEvent(new Event("resize")); // the picture can now fill the frame
    });
    created.inert = true;
    query("#players").append(created);
    frames.set(url.split("#")[0], created);
    return created;
  };
  const addressOf = ({ dataset }) => new URL(dataset.player + dataset.step, location.href).href;
  const frameOf = (screen) => frames.get(addressOf(screen).split("#")[0]) ?? createFrame(addressOf(screen));

  // Opens the current screen in its player. If it continues the `previous` screen, Raft's player shows the messages travel.
  const openPlayer = (previous) => {
    const { player, step } = current.dataset;
    const isContinued = previous?.nextElementSibling === current && previous.dataset.player === player && Number(previous.dataset.step) < Number(step);
    const url = addressOf(current);
    frame = frameOf(current);
    frame.focusNames = JSON.parse(current.dataset.focus); // read by cluster.js and running-view.js
    const isPlayed = isContinued && !reducedMotion.matches;
    frame.playFrom = isPlayed ? Math.max(previous.dataset.step, step - MAX_PLAYED_STEPS) : undefined; // read by running.js
    if (frame.contentWindow.location.href === "about:blank") {
      frame.contentWindow.location.replace(url); // it is still loading an earlier screen
      return;
    }
    // Setting the address would add to the history, and would do nothing if the address were the same.
    frame.contentWindow.history.replaceState(null, "", url);
    frame.contentWindow.dispatchEvent(new HashChangeEvent("hashchange", { newURL: url }));
  };
  const draw = () => {
    const position = screens.indexOf(current);
    screens.forEach((screen) => screen.classList.toggle("current", screen === current));
    document.body.classList.toggle("live", Boolean(frame));
    document.body.classList.toggle("taken-over", isTakenOver);
    frames.forEach((other) => {
      other.classList.toggle("current", other === frame);
      other.inert = other !== frame || !isTakenOver;
    });
    if (frame?.matches(".loaded")) emphasize(frame.contentDocument);
    bar.show(position, screens.length - 1, { label: `${position + 1} / ${screens.length}` });
  };
  const show = (position) => {
    const previous = isTakenOver ? null : current;
    if (isTakenOver) {
      resetPlayer(frame.contentDocument);
      frame.blur(); // the keys belong to the lecture again
    }
    current = screens[Math.max(0, Math.min(position, screens.length - 1))];
    isTakenOver = false;
    frame = null;
    if (playerOf(current)) openPlayer(previous);
    draw();
    watchOpening();
    history.replaceState(null, "", `#${encodeURIComponent(current.dataset.screen)}`);
  };
  const takeOver = () => {
    if (!frame) return;
    isTakenOver = true;
    frame.playFrom = undefined;
    draw();
    frame.focus();
  };
  const giveBack = () => {
    show(screens.indexOf(current));
    query("#take-over").focus();
  };
  const onKey = ({ key, altKey, ctrlKey, metaKey, currentTarget }) => {
    const isForPlayer = currentTarget.querySelector("dialog[open], #inspector:not([hidden])");
    if (altKey || ctrlKey || metaKey || isForPlayer) return;
    if (isTakenOver && key === "Escape") giveBack();
    else if (!isTakenOver && key.toLowerCase() === "t") takeOver();
  };
  const followLink = () => show(screens.findIndex((screen) => `#${encodeURIComponent(screen.dataset.screen)}` === location.hash));

  const moveBy = (count) => show(screens.indexOf(current) + count);
  const bar = createControls({
    play: () => moveBy(1), // Space moves on, as in other slides
    first: () => show(0),
    back: () => moveBy(-1),
    on: () => moveBy(1),
    end: () => show(screens.length - 1),
    seek: show,
  });
  query("#take-over").addEventListener("click", takeOver);
  query("#return").addEventListener("click", giveBack);
  query("#print").addEventListener("click", () => print());
  document.addEventListener("keydown", onKey);
  addEventListener("hashchange", followLink);
  new MutationObserver(() => frames.forEach((other) => copySettings(other.contentDocument))).observe(root, { attributeFilter: ["data-lang", "data-theme"] });
  followLink();
  screens.filter(playerOf).forEach(frameOf); // so that every player loads Python before the teacher needs it
})();
