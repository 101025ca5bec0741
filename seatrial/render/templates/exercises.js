// The page on which a student edits a rule. See `seatrial.teaching._exercises.grading`.
// The address names only the exercise. Code stays in this browser, and runs only when its author presses Check.
(() => {
  "use strict";
  const query = (selector) => document.querySelector(selector);
  const site = JSON.parse(query("#site").textContent);
  const formatter = createFormatter(JSON.parse(query("#narrative").textContent).messages, []);
  const { gettext, isChinese } = formatter;
  const send = connect(site, formatter);
  const sections = Array.from(document.querySelectorAll("[data-exercise]"));
  let section;
  let started; // resolves when Python has loaded
  let pending; // the request of the check under way
  let isRunning = false; // whether Python has got that request
  let render; // returns the elements of the result, in the current language

  const editor = () => section.querySelector("textarea");
  const type = (text) => document.execCommand("insertText", false, text); // unlike its successors, this can be undone
  const localize = (pair) => pair[Number(isChinese())];
  const paragraphs = (...texts) => texts.map((text) => createElement("p", {}, text));
  const draw = () => {
    query("#result").replaceChildren(...render());
    query("#cancel").disabled = !pending;
  };
  const report = (verdict, elements) => {
    query("#result").dataset.verdict = verdict;
    query("iframe")?.remove();
    render = elements;
    draw();
  };
  const reportError = (error) => {
    send.stop(); // the code may have crashed Python
    report("invalid", () => paragraphs(error.message));
  };
  const startPython = () => { started = send({}).catch(reportError); };
  const selectLine = (number) => {
    const lines = editor().value.split("\n");
    const end = lines.slice(0, number).join("\n").length;
    editor().focus();
    editor().setSelectionRange(end - (lines[number - 1] ?? "").trimStart().length, end);
  };
  const play = (recording) => {
    const frame = createElement("iframe", { src: site.player, title: gettext("Counterexample"), recording });
    query("#outcome").append(frame);
    frame.focus({ preventScroll: true }); // for the player's keys
  };
  const showAnswer = ({ verdict, sentences, searches = [], line, run }) => {
    const list = () => createElement("ul", {}, ...searches.map((pair) => createElement("li", {}, localize(pair))));
    report(verdict, () => [...paragraphs(...sentences.map(localize)), list()]);
    if (line) selectLine(line);
    if (run) play(run);
    query("#result").scrollIntoView({ block: run ? "start" : "nearest" });
  };

  // Python cannot be interrupted, so a new one takes its place.
  const abandon = () => {
    pending = null;
    if (!isRunning) return;
    isRunning = false;
    send.stop();
    startPython();
  };
  const clear = () => {
    abandon();
    report("", () => []);
  };
  const check = async () => {
    const request = { exercise: section.dataset.exercise, source: editor().value };
    if (pending?.source === request.source) return;
    abandon();
    pending = request;
    report("", () => paragraphs(gettext("The check begins when Python has loaded.")));
    await started;
    if (pending !== request) return;
    isRunning = true;
    report("", () => paragraphs(gettext("Checking your rule…"), gettext("A check takes a few seconds. If it takes longer, cancel it and look for an endless loop.")));
    const finish = () => {
      pending = null;
      isRunning = false;
    };
    await send(request).finally(finish).then(showAnswer, reportError);
  };
  const showExercise = () => {
    section = sections.find(({ dataset }) => `#${dataset.exercise}` === location.hash) ?? sections[0];
    sections.forEach((other) => { other.hidden = other !== section; });
    document.querySelectorAll("nav a").forEach((link) => { link.ariaCurrent = String(link.hash === `#${section.dataset.exercise}`); });
    clear();
  };
  const keepInStorage = (textarea, key) => {
    try { textarea.value = localStorage.getItem(key) ?? textarea.value; } catch { /* storage may be disabled */ }
    textarea.addEventListener("input", () => {
      try { localStorage.setItem(key, textarea.value); } catch { /* or full */ }
    });
  };

  sections.forEach((item) => keepInStorage(item.querySelector("textarea"), `seatrial-rule-${item.dataset.exercise}`));
  query("#check").addEventListener("click", check);
  query("#cancel").addEventListener("click", () => {
    abandon();
    report("", () => paragraphs(gettext("The check was cancelled.")));
    editor().focus();
  });
  query("#restore").addEventListener("click", () => {
    editor().focus();
    editor().select();
    type(editor().defaultValue);
    clear();
  });
  // Edited code must not appear to hold. Any other verdict stays, to help with the repair.
  query("main").addEventListener("input", () => {
    if (pending || query("#result").dataset.verdict === "holds") clear();
  });
  query("main").addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.target !== editor() || event.isComposing) return;
    event.preventDefault();
    if (event.ctrlKey || event.metaKey) {
      check();
      return;
    }
    const line = editor().value.slice(0, editor().selectionStart).split("\n").at(-1);
    const indent = line.match(/^ */)[0] + (line.endsWith(":") ? "    " : "");
    type(`\n${indent}`);
  });
  addEventListener("hashchange", showExercise);
  new MutationObserver(draw).observe(document.documentElement, { attributeFilter: ["data-lang"] });
  showExercise();
  startPython();
})();
