const createElement = (tag, attributes = {}, ...children) => {
  const element = Object.assign(document.createElement(tag), attributes);
  element.append(...children.filter((item) => item !== null));
  return element;
};
// A log entry is a box with its epoch above its value, as in the Raft paper. It is coloured by epoch, as by `epoch_fill` in style.py.
const withEpoch = (element, epoch) => {
  element.dataset.epoch = epoch;
  element.style.setProperty("--hue", (67.5 + 137.5 * epoch) % 360);
  element.style.setProperty("--shade", (epoch - 1) % 3);
  return element;
};
const renderBoxes = (boxes) => boxes.map(([text, epoch, isFinal]) => {
  const box = withEpoch(createElement("span", { className: isFinal ? "box final" : "box" }, text), epoch);
  if (epoch) box.dataset.number = epoch; // so that it does not depend on colour
  return box;
});
// Draws processes as rows, with a column per log index. `before` has the cells before a log, and `after` the contents of the
// last cell. A process without `boxes` has only that cell. The macro `log_grid` builds the same markup.
const renderLogGrid = (processes, indexLabel = "#", minLength = 0) => {
  const length = Math.max(minLength, ...processes.map(({ boxes = [] }) => boxes.length));
  const leading = Math.max(0, ...processes.map(({ before = [] }) => before.length));
  const indices = Array.from({ length }, (_, index) => index);
  const rows = processes.map(({ name, boxes, before = [], after = [], flags = {} }) => {
    const entries = renderBoxes(boxes ?? []);
    const cells = boxes ? [...before, ...indices.map((index) => entries[index] ?? null)] : [];
    return createElement(
      "tr",
      { className: Object.keys(flags).filter((flag) => flags[flag]).join(" ") },
      createElement("th", { scope: "row" }, name),
      ...cells.map((content) => createElement("td", {}, content)),
      createElement("td", { colSpan: leading + length + 1 - cells.length }, ...after),
    );
  });
  const numbers = indices.map((index) => createElement("th", { scope: "col" }, index + 1));
  const head = createElement("tr", {}, createElement("th", { scope: "col", colSpan: leading + 1 }, indexLabel), ...numbers, createElement("td"));
  const table = createElement("table", {}, length ? createElement("thead", {}, head) : null, createElement("tbody", {}, ...rows));
  return createElement("div", { className: length > 4 ? "figures long" : "figures", tabIndex: 0 }, table);
};
// In lecture mode, shrinks the text of a crowded state until it fits the screen, but not below the usual size.
const fitLecture = () => {
  const root = document.documentElement;
  root.style.removeProperty("font-size");
  if (!root.classList.contains("lecture")) return;
  const areas = [root, ...document.querySelectorAll("#stage, .figures, .moves")];
  const overflows = (area) => area.scrollHeight > area.clientHeight + 1 || area.scrollWidth > area.clientWidth + 1;
  for (let size = Math.ceil(parseFloat(getComputedStyle(root).fontSize)) - 1; size >= 16 && areas.some(overflows); size -= 1) {
    root.style.fontSize = `${size}px`;
  }
};

// The bar of controls and the keys of every player. `actions` has `first`, `back`, `on`, `end` and `seek(position)`.
// Unless it has `play`, playing takes a step every few seconds.
const createControls = (actions) => {
  const AUTOPLAY_MS = 4000;
  const element = (id) => document.getElementById(id);
  let clock = 0;
  const showPlaying = (isPlaying) => element("play").classList.toggle("playing", isPlaying);
  const autoplay = (isOn) => {
    clearInterval(clock);
    clock = isOn ? setInterval(() => (element("on").disabled ? autoplay(false) : actions.on()), AUTOPLAY_MS) : 0;
    showPlaying(isOn);
  };
  const togglePlay = () => {
    if (!clock && element("on").disabled) actions.first();
    autoplay(!clock);
  };
  const handlers = { play: togglePlay, ...actions };
  ["play", "first", "back", "on", "end"].forEach((id) => element(id).addEventListener("click", () => handlers[id]()));
  element("slider").addEventListener("input", ({ target }) => actions.seek(Number(target.value)));

  // These keys work wherever the last click has left the focus. Enter presses a button, and the up and down arrows choose in a menu.
  const KEYS = { " ": "play", ArrowLeft: "back", PageUp: "back", ArrowRight: "on", PageDown: "on", Home: "first", End: "end" };
  const isForPlayer = ({ key, target, altKey, ctrlKey, metaKey, shiftKey }) => {
    const isScrolling = key.startsWith("Arrow") && target.matches?.("#log-scroller:focus-visible");
    const isTaken = target.closest?.("textarea, dialog[open]") || (key === " " && target.type === "checkbox");
    return key in KEYS && !isScrolling && !isTaken && !altKey && !ctrlKey && !metaKey && !shiftKey && element("play");
  };
  document.addEventListener("keydown", (event) => {
    if (!isForPlayer(event)) return;
    event.preventDefault();
    handlers[KEYS[event.key]]();
  });
  document.addEventListener("keyup", (event) => isForPlayer(event) && event.preventDefault()); // Firefox presses a button then

  const show = (position, last, { label = `${position} / ${last}`, canGoOn = position < last } = {}) => {
    const focused = document.activeElement;
    Object.assign(element("slider"), { max: last, value: position, ariaValueText: label });
    element("where").textContent = label;
    element("first").disabled = position === 0;
    element("back").disabled = position === 0;
    element("on").disabled = !canGoOn;
    element("end").disabled = position >= last;
    // A disabled button loses the focus, so move it to the opposite button.
    if (focused?.matches(".controls :disabled")) element(position ? "back" : "on").focus();
  };
  // Marks positions on the slider, as shares of its length.
  const mark = (shares) => element("marks").replaceChildren(...shares.map((share) => {
    const diamond = createElement("i", {}, "◆");
    diamond.style.left = `${100 * share}%`;
    return diamond;
  }));
  return { show, showPlaying, mark };
};

// The dialog of the button Cite. `load` is for a player: it returns `page_citation` of the run, or throws the reason why not.
const createCitation = (load = null, waiting = "") => {
  const query = (selector) => document.querySelector(selector);
  const show = (citation, note) => {
    query("#citation-note").textContent = note;
    query("#cited-text").hidden = !citation;
    query("#cited-bibtex").hidden = !citation;
    query("#cited-text pre .en").textContent = citation?.english;
    query("#cited-text pre .zh").textContent = citation?.chinese;
    query("#cited-bibtex pre span").textContent = citation?.bibtex;
  };
  const showLink = () => {
    const host = location.protocol === "blob:" ? parent : window; // a player shows a linked trace in a frame
    const isSecret = "command" in host.document.body.dataset; // the address of a local server
    query("#cited-link").hidden = isSecret;
    query("#cited-link pre").textContent = isSecret ? "" : host.location.href.replace(/#step-\d+$/, "");
  };
  const buttons = document.querySelectorAll("#citation h3 button");
  const markCopied = (chosen) => buttons.forEach((button) => button.classList.toggle("done", button === chosen));
  // Unlike navigator.clipboard, this also works on a site without HTTPS.
  buttons.forEach((button) => button.addEventListener("click", () => {
    getSelection().selectAllChildren(button.closest("div").querySelector("pre"));
    markCopied(document.execCommand("copy") ? button : null);
  }));
  query("#close-citation")?.addEventListener("click", () => query("#citation").close());
  query("#cite")?.addEventListener("click", async () => {
    markCopied(null);
    showLink();
    query("#citation").showModal();
    if (!load) return;
    show(null, waiting);
    await load().then((citation) => show(citation, ""), (error) => show(null, error.message));
    showLink();
  });
};

(() => {
  "use strict";
  const root = document.documentElement;
  const narrative = JSON.parse(document.getElementById("narrative").textContent);
  const queryAll = (selector) => Array.from(document.querySelectorAll(selector));
  const query = (selector) => document.querySelector(selector);
  root.classList.add("js");
  queryAll("[data-epoch]").forEach((element) => withEpoch(element, Number(element.dataset.epoch)));

  // Settings are saved if the browser allows it.
  const loadSetting = (name) => {
    try { return localStorage.getItem(`seatrial-${name}`); } catch { return null; }
  };
  const saveSetting = (name, value) => {
    try { localStorage.setItem(`seatrial-${name}`, value); } catch { /* storage may be disabled for file: URLs */ }
  };

  let current = -1;
  const printMedia = matchMedia("print");
  // Translate an interface message and fill its placeholders.
  const gettext = (text, ...values) => {
    const textSpan = (root.dataset.lang === "zh-Hant" && narrative.messages[text]) || text;
    return values.reduce((filled, value) => filled.replace("{}", value), textSpan);
  };

  // No prototype, because a key may be "constructor" or "toString".
  const translations = Object.assign(Object.create(null), narrative.translations);

  // Set an element's text in the current language, falling back to English.
  const write = (element, text, translation) => {
    const isChinese = root.dataset.lang === "zh-Hant";
    element.textContent = (isChinese && translation) || text;
    if (isChinese && translation === null) element.setAttribute("lang", "en");
    else element.removeAttribute("lang");
  };

  // The language and the theme.
  const setLanguage = (language) => {
    root.dataset.lang = language;
    root.lang = language;
    document.title = narrative.title[language === "zh-Hant" ? 1 : 0];
    queryAll("[data-speak]").forEach((button) => {
      button.setAttribute("aria-pressed", String(button.dataset.speak === language));
    });
    // An SVG element has only one tooltip, so it must be rewritten.
    queryAll("svg title").forEach((title) => {
      title.dataset.text ??= title.textContent;
      write(title, title.dataset.text, translations[title.dataset.text]);
    });
    if (current >= 0) {
      showState();
      announceStep();
    }
  };
  const isDark = () => (root.dataset.theme ? root.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches);
  const setTheme = (theme) => {
    if (theme) root.dataset.theme = theme;
    query("#theme")?.setAttribute("aria-pressed", String(isDark()));
  };
  queryAll("[data-speak]").forEach((button) => {
    button.addEventListener("click", () => { setLanguage(button.dataset.speak); saveSetting("language", button.dataset.speak); });
  });
  query("#theme")?.addEventListener("click", () => {
    const theme = isDark() ? "light" : "dark";
    setTheme(theme);
    saveSetting("theme", theme);
  });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => setTheme());
  const forcedLanguage = "opens" in root.dataset ? root.dataset.lang : null;
  const initialLanguage = forcedLanguage || loadSetting("language") || ((navigator.language || "").toLowerCase().startsWith("zh") ? "zh-Hant" : "en");
  setLanguage(initialLanguage === "zh-Hant" ? initialLanguage : "en");
  setTheme(["light", "dark"].includes(loadSetting("theme")) ? loadSetting("theme") : null);

  // Lecture mode: full screen, large text, one sentence per step, and support for presentation remotes.
  const isLecture = () => root.classList.contains("lecture");
  const lecture = (on) => {
    root.classList.toggle("lecture", on);
    query("#lecture").setAttribute("aria-pressed", String(on));
    if (on) root.requestFullscreen?.().catch(() => { /* lecture mode also works in a window */ });
    else if (document.fullscreenElement) document.exitFullscreen();
    fitLecture();
  };
  addEventListener("resize", fitLecture);
  query("#lecture")?.addEventListener("click", () => lecture(!isLecture()));
  document.addEventListener("fullscreenchange", () => { if (!document.fullscreenElement && isLecture()) lecture(false); });
  document.addEventListener("keydown", (event) => { if (event.key === "Escape" && isLecture()) lecture(false); });

  if (!narrative.states) return; // the rest is for the page of a trace

  createCitation();

  // A process's field values and figure after a step.
  const local = (number, process) => narrative.drawn[narrative.states[number][process]];
  const last = narrative.states.length - 1;
  const cells = queryAll("[data-cell]").map((cell) => [cell, ...cell.dataset.cell.split(".").map(Number)]);
  const rows = queryAll("#stage .row");
  const marked = queryAll("#stage [data-at]").map((part) => [part, Number(part.dataset.at), Number(part.dataset.since ?? part.dataset.at)]);
  const steps = queryAll(".step");
  // Remove the anchors, so that the browser does not scroll to them.
  steps.forEach((step) => step.removeAttribute("id"));
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

  // Draw each process and its log below the step's description.
  const textSpan = (className, text) => {
    const element = createElement("span", { className });
    write(element, text, translations[text]);
    return element;
  };
  const longestLog = narrative.drawn.reduce((longest, [, , , , , , boxes]) => Math.max(longest, boxes?.length ?? 0), 0);
  const pictures = query("#stage .pictures");
  if (pictures?.querySelector("svg").width.baseVal.value > 700) Object.assign(pictures, { className: "pictures landscape", tabIndex: 0 });
  const showFigures = () => {
    const heading = steps[current].querySelector("h3");
    if (pictures) {
      for (const picture of pictures.children) picture.hidden = !picture.dataset.steps.split(" ").includes(String(current));
      heading.after(pictures);
    }
    if (narrative.hosts) return; // the picture of the hosts shows the processes
    const processes = narrative.lanes.map(([process, name]) => {
      const [, down, line, era, epoch, note, boxes, first] = local(current, process);
      const flags = { down, first, changed: local(current, process) !== local(Math.max(current - 1, 0), process) };
      if (!boxes) return { name, flags, after: [textSpan("line", line)] };
      return { name, flags, boxes, before: [textSpan("role", line), withEpoch(textSpan("era", era), epoch)], after: [textSpan("aside", note)] };
    });
    query(".figures")?.remove();
    heading.after(renderLogGrid(processes, gettext("log index"), longestLog));
  };

  const showState = () => {
    for (const [cell, process, field] of cells) {
      const [value, before] = [current, Math.max(current - 1, 0)].map((number) => local(number, process)[0][field]);
      const text = value === null ? "–" : value;
      if (value !== before) {
        const mark = document.createElement("mark");
        write(mark, text, translations[text]);
        cell.removeAttribute("lang");
        cell.replaceChildren(mark);
      } else {
        write(cell, text, translations[text]);
      }
    }
    showFigures();
    fitLecture();
  };

  // A printout lists every step and shows the final status of the properties.
  const shown = () => (printMedia.matches || root.classList.contains("printed") ? last : current);
  const showProperties = () => {
    const now = shown();
    queryAll(".moment").forEach((element) => {
      element.textContent = now ? gettext("after step {}", now) : gettext("at the start");
    });
    queryAll("[data-property]").forEach((item) => {
      const [kind, marks, messages] = narrative.statuses[Number(item.dataset.property)];
      const mark = marks[now];
      const off = mark !== "1";
      const status = kind === "sometimes" ? (off ? "unseen" : "holds")
        : kind === "liveness" && mark === "0" ? "pending"
          : off ? "fails" : "holds";
      item.classList.remove("unseen", "holds", "pending", "fails");
      item.classList.add(status);
      item.querySelector(".sign").textContent = { unseen: "○", holds: "✓", pending: "…", fails: "✗" }[status];
      item.querySelector(".standing").textContent = {
        holds: kind === "sometimes" ? gettext("reached") : gettext("holds"),
        unseen: gettext("not reached yet"),
        pending: gettext("pending"),
        fails: gettext("violated"),
      }[status];
      const paragraph = item.querySelector(".finding");
      const message = messages[String(now)];
      write(paragraph, ...(message || [""]));
      paragraph.hidden = !message;
      item.querySelectorAll(".strip i").forEach((cell, number) => cell.classList.toggle("now", number === now));
    });
  };
  // Some browsers fire only the print events, and others only the media query.
  const print = (printed) => {
    root.classList.toggle("printed", printed);
    showProperties();
  };
  addEventListener("beforeprint", () => print(true));
  addEventListener("afterprint", () => print(false));
  printMedia.addEventListener("change", showProperties);

  const announceStep = () => {
    const where = gettext("Step {} of {}", current, last);
    controls.show(current, last);
    query("#slider").ariaValueText = where;
    const sentence = steps[current].querySelector(".sentence");
    query("#spoken").textContent = `${where}: ${sentence.innerText}`;
    showProperties();
  };

  const bringIntoView = () => {
    const box = query("#stage .scroller");
    const row = rows[current];
    if (!box || !row) return;
    const outer = box.getBoundingClientRect();
    const inner = row.getBoundingClientRect();
    const middle = inner.top + inner.height / 2 - (outer.top + outer.height / 2);
    const behavior = reducedMotion.matches ? "auto" : "smooth";
    // Scroll sideways only when necessary, to keep the step numbers visible.
    const parts = marked.filter(([part, at]) => at === current).map(([part]) => part.getBoundingClientRect());
    const right = Math.max(...parts.map((part) => part.right)) + 20 - outer.left + box.scrollLeft;
    const side = Math.max(right - outer.width, 0);
    box.scrollTo({ top: box.scrollTop + middle, left: side, behavior });
  };

  const go = (number, { remember = true } = {}) => {
    const wanted = Math.min(Math.max(number, 0), last);
    if (wanted === current) return;
    current = wanted;
    steps.forEach((step, index) => step.classList.toggle("now", index === current));
    rows.forEach((row, index) => {
      row.classList.toggle("now", index === current);
      row.classList.toggle("ahead", index > current);
      row.querySelector("a").toggleAttribute("aria-current", index === current);
      if (index === current) row.querySelector("a").setAttribute("aria-current", "step");
    });
    for (const [part, at, since] of marked) {
      part.classList.toggle("now", at === current || (since === current && part.classList.contains("flight")));
      part.classList.toggle("ahead", since > current);
    }
    root.classList.toggle("over", current === last);
    if (narrative.play) {
      const [url, run] = narrative.play;
      query("#try").href = run === null ? `${url}${current}` : `${url}#0/${run.split(".").slice(0, current).join(".")}`;
    }
    showState();
    announceStep();
    bringIntoView();
    if (remember) {
      try { history.replaceState(null, "", `#step-${current}`); } catch { /* updating the URL is optional */ }
    }
  };

  const controls = createControls({ first: () => go(0), back: () => go(current - 1), on: () => go(current + 1), end: () => go(last), seek: go });

  const stepFromUrl = () => {
    const match = /^#step-(\d{1,6})$/.exec(location.hash);
    return match ? Number(match[1]) : null;
  };
  addEventListener("hashchange", () => { const number = stepFromUrl(); if (number !== null) go(number, { remember: false }); });
  document.addEventListener("click", (event) => {
    const link = event.target instanceof Element ? event.target.closest('a[href^="#step-"]') : null;
    if (!link) return;
    event.preventDefault();
    go(Number(link.getAttribute("href").slice("#step-".length)));
  });
  query("#unmoved")?.addEventListener("change", (event) => {
    query(".state").classList.toggle("all", event.target.checked);
  });
  go(stepFromUrl() ?? narrative.start, { remember: false });
  // Lecture mode resizes the diagram, and entering full screen resizes it again.
  const box = query("#stage .scroller");
  if (box) new ResizeObserver(bringIntoView).observe(box);
})();
