// The player of a running cluster. It holds one stretch of frames; the server has the rest of the run.
// Times are the model's, in microseconds. See `seatrial.teaching.running.page`.
(async () => {
  "use strict";
  const MS = 1000;
  const PACE = 35; // of the model's microseconds in a real millisecond, at normal speed
  const REFILL = 150 * MS;
  const REWIND = 25 * MS;
  const LONGEST_TICK = 250; // real milliseconds, so that a hidden tab does not jump ahead
  const query = (selector) => document.querySelector(selector);
  const packed = await decompress(query("#packed").textContent);
  const isLive = !packed.recording;
  const formatter = createFormatter(JSON.parse(query("#narrative").textContent).messages, []);
  const { gettext, isChinese } = formatter;
  const localize = (pair) => pair[Number(isChinese())];
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  let run;
  let mutant;
  let stretch = packed.recording;
  let frame;
  let time = 0;
  let furthest = stretch?.end ?? 0;
  let isPaused = packed.isPaused || reducedMotion.matches || window.parent !== window; // a frame may be out of view

  const notify = (text) => query("#notice").replaceChildren(text);
  const post = async (wants, details = {}) => {
    const answer = await fetch("", { method: "POST", body: JSON.stringify({ wants, run, time, ...details }) }).catch(() => null);
    if (answer === null) throw new Error(gettext("The server for this page has stopped. Run the command again."));
    if (!answer.ok) throw new Error(answer.status === 409 ? await answer.text() : answer.statusText);
    return answer.json();
  };
  const countViolations = ({ violations }) => Object.keys(violations).length;
  const load = async (start) => {
    if (isLive) stretch = await post("frames", { time: start });
  };
  const seek = async (target) => {
    await load(target);
    time = Math.min(target, stretch.end);
  };

  // Work runs in order. The clock waits for the player's commands, so that each applies to the frame on the screen.
  let queue = Promise.resolve();
  let commands = 0;
  const enqueue = (work) => {
    queue = queue.then(work).catch((error) => {
      isPaused = true;
      notify(error.message);
    }).then(() => stretch && drawAll());
    return queue;
  };
  const command = (work) => async (...values) => {
    commands += 1;
    notify("");
    await enqueue(() => work(...values));
    commands -= 1;
  };
  const sendMove = async (move) => {
    const { refusal } = await post("move", { move });
    if (refusal) notify(localize(refusal));
    else furthest = time;
    await load(time);
  };
  const makeMove = command(sendMove);
  const startOver = command(async () => {
    if (isLive) {
      const choice = query("#mutant");
      try {
        ({ run } = await post("start", { mutant: choice.value || null }));
        mutant = choice.value;
      } finally {
        choice.value = mutant;
      }
      furthest = 0;
    }
    await seek(0);
  });
  const togglePause = command(() => {
    if (!isLive && time === stretch.end) time = 0;
    isPaused = !isPaused;
  });
  const pauseAt = command((target) => {
    isPaused = true;
    return seek(Math.max(0, target()));
  });
  const advance = () => pauseAt(() => stretch.frames.find((later) => later.time > time)?.time ?? stretch.end);
  const rewind = () => pauseAt(() => time - REWIND);
  const save = command(async (kind) => {
    const { name, text } = await post(kind);
    createElement("a", { download: name, href: URL.createObjectURL(new Blob([text])) }).click();
    notify(gettext("Saved as {}", name));
  });
  const request = command(async () => {
    const leaders = frame.servers.map((number) => stretch.servers[number]).filter(({ role }) => role[0] === "leader");
    const [newest] = leaders.sort((first, second) => second.term - first.term);
    if (newest) await sendMove(["request", newest.name]);
    else notify(gettext("There is no leader to take the request."));
  });

  // Drawing
  const view = createRunningView(packed, formatter, isLive ? makeMove : null);
  const draw = () => {
    const previous = frame;
    frame = stretch.frames.findLast((earlier) => earlier.time <= time);
    if (frame !== previous) view.drawFrame(frame, stretch);
    view.drawMotion(frame, time, reducedMotion.matches);
    furthest = Math.max(furthest, time);
    query("#time").max = Math.ceil(furthest / MS);
    query("#time").value = Math.ceil(time / MS);
    query("#clock").textContent = `${Math.ceil(time / MS)} ms`;
  };
  const drawAll = () => {
    frame = null;
    draw();
    query("#pause").textContent = isPaused ? gettext("Play") : gettext("Pause");
    if (!isLive) return;
    query("#mutant option").textContent = gettext("Correct Raft");
    query("#hint").textContent = mutant ? localize(packed.mutants[mutant]) : gettext("Click a server to crash it, a link to cut it, or a message to drop it.");
  };
  let lastTick = 0;
  let isRefilling = false;
  const tick = (now) => {
    const elapsed = Math.min(now - lastTick, LONGEST_TICK);
    lastTick = now;
    requestAnimationFrame(tick);
    if (isPaused || commands || !stretch) return;
    const violating = stretch.frames.find((later) => countViolations(later) > countViolations(frame));
    time = Math.min(violating?.time ?? stretch.end, time + Math.round(elapsed * PACE * query("#speed").value));
    draw();
    if (frame === violating || (!isLive && time === stretch.end)) pauseAt(() => time);
    if (isLive && !isRefilling && stretch.end - time < REFILL) {
      isRefilling = true;
      enqueue(() => load(time)).then(() => { isRefilling = false; });
    }
  };

  // Input
  const buttons = { pause: togglePause, advance, again: startOver, request, split: () => makeMove(["split-vote"]), "save-trace": () => save("trace"), "save-test": () => save("test") };
  Object.entries(buttons).forEach(([id, action]) => query(`#${id}`)?.addEventListener("click", action));
  query("#mutant")?.addEventListener("change", startOver);
  let dragged;
  query("#time").addEventListener("input", ({ target }) => {
    dragged = target.value * MS;
    pauseAt(() => dragged);
  });
  const keys = { " ": togglePause, ArrowRight: advance, PageDown: advance, ArrowLeft: rewind, PageUp: rewind };
  document.addEventListener("keydown", (event) => {
    const isTaken = event.target.matches(event.key === " " ? "button, select, summary" : "input, select, #log-scroller");
    if (!keys[event.key] || isTaken || event.defaultPrevented || event.altKey || event.metaKey || event.ctrlKey) return;
    event.preventDefault();
    keys[event.key]();
  });
  const followLink = () => {
    if (isLive && /^#\d\//.test(location.hash)) location.replace(`./${location.hash}`);
    if (isLive && location.hash.startsWith("#story/")) location.replace(`story${location.hash}`);
  };
  addEventListener("hashchange", followLink);
  followLink();
  if (window.parent !== window) { // embedded in a lesson, whose settings apply
    query("header").hidden = true;
    addEventListener("storage", ({ key, newValue }) => {
      if (key === "seatrial-language") query(`[data-speak="${newValue}"]`)?.click();
      if (key === "seatrial-theme") document.documentElement.dataset.theme = newValue;
    });
  }
  new MutationObserver(() => enqueue(() => {})).observe(document.documentElement, { attributeFilter: ["data-lang"] });
  await startOver();
  requestAnimationFrame(tick);
})();
