// The player of a running cluster. It holds one stretch of frames; Python has the rest of the run.
// Times are the model's, in microseconds. See `seatrial.teaching.running.page`.
(async () => {
  "use strict";
  const MS = 1000;
  const PACE = 35; // of the model's microseconds in a real millisecond, at normal speed
  const LECTURE_SPEED = 2; // so that the picture soon agrees with the screen's sentence
  const REFILL = 150 * MS;
  const REWIND = 25 * MS;
  const LONGEST_TICK = 250; // real milliseconds, so that a hidden tab does not jump ahead
  const ADDRESS_INTERVAL = 500; // real milliseconds; browsers limit how often an address may change
  const query = (selector) => document.querySelector(selector);
  const given = window.frameElement?.recording; // by exercises.js
  const packed = given ?? await decompress(query("#packed").textContent);
  const { isLive, site } = packed;
  const formatter = createFormatter(JSON.parse(query("#narrative").textContent).messages, []);
  const { gettext, isChinese, capitalize } = formatter;
  const localize = (pair) => pair[Number(isChinese())];
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  const send = connect(site, formatter);
  let details; // of the run on the screen: its servers, mutant and script
  let view;
  let run; // Python's number for it. Until there is one, the stretch is a recording.
  let connecting;
  let link; // its address, without the time
  let stretch;
  let frame;
  let time = 0;
  let furthest = 0;
  let seed = 1;
  let subject; // of the inspector
  let steps = [];
  let pauseTime = Infinity; // a screen of a lecture plays until then
  let isPaused = packed.isPaused || reducedMotion.matches || (window.parent !== window && !given); // a frame may be out of view

  const notify = (text) => query("#notice").replaceChildren(capitalize(text));
  const post = async (wants, more = {}) => {
    await connecting;
    return send({ wants, run, time, ...more });
  };
  const countViolations = ({ violations }) => Object.keys(violations).length;
  const isAtEnd = () => time === stretch.end && (stretch.isLast || !isLive);
  const load = async (start) => {
    if (run) stretch = await post("frames", { time: start });
  };
  const seek = async (target) => {
    pauseTime = Infinity;
    await load(target);
    time = Math.min(target, stretch.end);
  };
  const writeAddress = () => {
    if (!link) return;
    const address = checkedLink(`${link.replace("#v1/", "")}/time=${time}`);
    if (location.hash === address) return;
    try { history.replaceState({ furthest }, "", address); } catch { /* the next attempt will succeed */ }
  };

  // Work runs in order. The clock waits for the player's commands, so that each applies to the frame on the screen.
  let queue = Promise.resolve();
  let commands = 0;
  const report = (error) => {
    isPaused = true;
    notify(error.message);
  };
  const loadSteps = async () => {
    steps = run && isPaused && subject?.server ? (await post("steps", subject)).steps : [];
  };
  const enqueue = (work) => {
    queue = queue.then(work).then(loadSteps).catch(report).then(() => stretch && drawAll());
    return queue;
  };
  const command = (work) => async (...values) => {
    commands += 1;
    notify("");
    await enqueue(() => work(...values));
    commands -= 1;
  };
  const sendMove = async (move) => {
    pauseTime = Infinity;
    const { refusal } = await post("move", { move });
    if (refusal) notify(localize(refusal));
    else furthest = time;
    await load(time);
    ({ link } = await post("link").catch((error) => { // the run has outgrown a link, but goes on
      notify(error.message);
      return { link: null };
    }));
  };
  const makeMove = command(sendMove);
  const inspect = command((chosen) => {
    subject = chosen;
    isPaused ||= Boolean(chosen);
  });
  const isInspecting = () => !isLive || query("#inspect").ariaPressed === "true";

  // Opening a run
  const show = (opened) => {
    details = opened;
    subject = null;
    stretch = opened.recording;
    time = Math.min(opened.time ?? 0, stretch.end);
    furthest = opened.script ? opened.script.steps * opened.script.stepTime : isLive ? 0 : stretch.end;
    view = createRunningView(opened, formatter, { onMove: isLive ? makeMove : null, onInspect: inspect, isInspecting });
    query("main").hidden = false;
    document.documentElement.removeAttribute("data-opening");
    pauseTime = Infinity;
    const playFrom = window.frameElement?.playFrom; // set by lecture.js
    if (playFrom !== undefined && opened.script && stretch.frames[0].time === 0) {
      pauseTime = time;
      time = playFrom * opened.script.stepTime;
      isPaused = false;
    }
  };
  const stepFragment = (address) => address.match(/\/step=(\d+)/)?.[1].replace(/^/, "#step-") ?? "";
  const openCluster = (address) => {
    link = null;
    location.replace(`${site ? site.cluster : "story"}${address}`);
    return new Promise(() => {});
  };
  const showPage = (page, address) => {
    const src = URL.createObjectURL(new Blob([page], { type: "text/html" })) + stepFragment(address);
    document.body.replaceChildren(createElement("iframe", { src, title: document.title, allow: "fullscreen" }));
    document.querySelector("iframe").focus();
    isPaused = true;
    stretch = null;
    link = null;
  };
  const ask = async (address) => {
    const answer = await send({ wants: "open", link: address, forwards: true });
    if (answer.isCluster) return openCluster(address);
    if (answer.refusal) throw new Error(localize(answer.refusal));
    return answer;
  };
  const open = async (address) => {
    const opened = await ask(address);
    if (opened.page) {
      showPage(opened.page, address);
      return;
    }
    const recording = await send({ wants: "frames", run: opened.run, time: opened.time });
    ({ run, link } = opened);
    connecting = null;
    show({ ...opened, recording });
    if (opened.link.includes("/moves=")) furthest = time;
    if (location.hash === address) furthest = Math.max(furthest, history.state?.furthest ?? 0); // after a reload
  };
  // A static site has the recordings of its traces, which play while Python loads.
  const findPreview = async (address) => {
    if (!address) return packed;
    const unchecked = readCheckedLink(address) ? address.replace(/^#v3\/check=\w+/, "#v1") : address;
    const [, id, unit, amount] = unchecked.match(/^#v1\/trace=([\w-]+)(?:\/(step|time)=(\d+))?$/) ?? [];
    if (!Object.hasOwn(site.previews, id)) return null;
    if (site.previews[id] === site.cluster) return openCluster(address);
    if (site.previews[id].endsWith(".html")) {
      location.replace(site.previews[id] + stepFragment(address));
      return new Promise(() => {});
    }
    const preview = await fetch(site.previews[id]).then((answer) => answer.json()).catch(() => null);
    return preview && { ...preview, time: Number(amount ?? 0) * (unit === "step" ? preview.script.stepTime : 1) };
  };
  const openAddress = command(async (hash) => {
    link = null;
    connecting = null;
    if (location.hash !== hash) history.replaceState(null, "", hash || location.pathname); // the old run was faster
    isPaused ||= /\/(time|step)=/.test(hash);
    const preview = site && await findPreview(hash);
    if (!preview) {
      await open(hash);
      return;
    }
    run = null;
    show(preview);
    const attempt = ask(hash).then((opened) => {
      if (connecting === attempt) ({ run, link } = opened);
    });
    connecting = attempt;
    attempt.then(() => enqueue(() => load(time)), (error) => notify(error.message));
  });
  const openLink = (address, isToPlay) => command(async () => {
    query("#bugs").close();
    await open(address);
    if (isToPlay) isPaused = reducedMotion.matches;
  })();
  const plant = (mutant) => {
    seed += 1;
    return openLink(`#v1/mutant=${encodeURIComponent(mutant)}/seed=${seed}`, Boolean(details.script));
  };
  const showBug = (id) => {
    writeAddress();
    link = null;
    history.pushState(null, "", `#v1/trace=${id}`); // so that Back returns to the run
    return openLink(location.hash, true);
  };
  const startOver = () => {
    if (!link) return isLive && run ? plant(details.mutant ?? "") : command(() => seek(0))();
    return details.script ? openLink(link.split("/").slice(0, 2).join("/"), false) : plant(details.mutant ?? "");
  };

  // Playing
  const takeOver = command(async () => {
    await sendMove(["take-over"]);
    isPaused = false;
  });
  const togglePause = command(async () => {
    if (isPaused && isAtEnd()) await seek(0);
    isPaused = !isPaused;
  });
  const pauseAt = command((target) => {
    isPaused = true;
    return seek(Math.max(0, target()));
  });
  const advance = () => pauseAt(() => stretch.frames.find((later) => later.time > time)?.time ?? stretch.end);
  const rewind = () => pauseAt(() => (frame.step === null ? time - REWIND : (Math.ceil(time / details.script.stepTime) - 1) * details.script.stepTime));
  const save = command(async (kind) => {
    const { name, text } = await post(kind);
    createElement("a", { download: name, href: URL.createObjectURL(new Blob([text])) }).click();
    notify(gettext("Saved as {}", name));
  });
  const request = command(async () => {
    const leader = newestLeader(frame.servers.map((number) => stretch.servers[number]));
    if (leader) await sendMove(["request", leader.name]);
    else notify(gettext("There is no leader to take the request."));
  });

  const cite = async () => {
    await command(() => { isPaused = true; })();
    return (frame.step !== null && details.citation) || (await post("citation")).citation;
  };
  createCitation(cite, gettext("Preparing the citation …"));

  // Drawing
  const hint = () => {
    const caption = frame.step !== null && details.script.captions.findLast(([start]) => start < Math.max(frame.step, 1));
    if (caption) return capitalize(localize(caption[1]));
    if (details.mutant || details.script || !isLive) return localize(details.about);
    return gettext("Click a server to crash it, a link to cut it, or a message to drop it.");
  };
  const drawInspector = () => {
    const content = subject ? renderInspector(subject, steps, frame, stretch, formatter, isLive && isPaused ? makeMove : null) : [];
    query("#subject").replaceChildren(...content);
    query("#inspector").hidden = !content.length;
  };
  const draw = () => {
    const previous = frame;
    frame = stretch.frames.findLast((earlier) => earlier.time <= time);
    if (frame !== previous) {
      view.drawFrame(frame, stretch);
      drawInspector();
      query("#hint").textContent = hint();
      if (isLive) query("#take-over").hidden = frame.step === null;
    }
    view.drawMotion(frame, time, reducedMotion.matches);
    furthest = Math.max(furthest, time);
    const label = frame.step === null ? `${Math.ceil(time / MS)} ms` : `${frame.step} / ${details.script.steps}`;
    controls.show(Math.ceil(time / MS), Math.ceil(furthest / MS), { label, canGoOn: !isAtEnd() });
  };
  const drawMutant = () => {
    const choice = query("#mutant");
    const mutant = details.mutant ?? "";
    choice.options[0].textContent = gettext("Correct Raft");
    if (!Array.from(choice.options).some(({ value }) => value === mutant)) choice.append(createElement("option", { disabled: Boolean(details.script) }, mutant));
    choice.value = mutant;
    query("#show-me").hidden = !choice.selectedOptions[0].dataset.trace;
  };
  const drawAll = () => {
    frame = null;
    draw();
    controls.showPlaying(!isPaused);
    controls.mark(frame.step === null ? [] : details.script.bugSteps.map((step) => step / details.script.steps));
    query("#subtitle").textContent = [details.script && localize(details.script.title), isLive ? null : details.mutant].filter(Boolean).map((text) => ` · ${text}`).join("");
    if (isLive) drawMutant();
    if (isPaused) writeAddress();
  };
  let lastTick = 0;
  let isRefilling = false;
  const tick = (now) => {
    const elapsed = Math.min(now - lastTick, LONGEST_TICK);
    lastTick = now;
    requestAnimationFrame(tick);
    if (isPaused || commands || !stretch) return;
    const violating = stretch.frames.find((later) => later.step === null && countViolations(later) > countViolations(frame));
    const speed = pauseTime === Infinity ? query("#speed").value : LECTURE_SPEED;
    time = Math.min(violating?.time ?? stretch.end, pauseTime, time + Math.round(elapsed * PACE * speed));
    draw();
    if (frame === violating || isAtEnd() || time === pauseTime) pauseAt(() => time);
    if (run && !isRefilling && !stretch.isLast && stretch.end - time < REFILL) {
      isRefilling = true;
      enqueue(() => load(time)).then(() => { isRefilling = false; });
    }
  };

  // Input
  const toggleInspecting = () => {
    query("#inspect").ariaPressed = String(!isInspecting());
    return inspect(null);
  };
  const buttons = {
    again: startOver,
    request,
    split: () => makeMove(["split-vote"]),
    inspect: toggleInspecting,
    "close-inspector": () => inspect(null),
    "take-over": takeOver,
    "show-me": () => showBug(query("#mutant").selectedOptions[0].dataset.trace),
    "list-bugs": () => query("#bugs").showModal(),
    "close-bugs": () => query("#bugs").close(),
    "save-trace": () => save("trace"),
    "save-test": () => save("test"),
  };
  Object.entries(buttons).forEach(([id, action]) => query(`#${id}`)?.addEventListener("click", () => details && action()));
  query("#mutant")?.addEventListener("change", ({ target }) => plant(target.value));
  query("#bugs")?.addEventListener("click", ({ target }) => {
    const { trace, mutant } = target.closest("button")?.dataset ?? {};
    if (trace) showBug(trace);
    if (mutant) plant(mutant);
  });
  let dragged;
  const onceShown = (action) => (position) => stretch && action(position);
  const controls = createControls({
    play: onceShown(togglePause),
    first: onceShown(() => pauseAt(() => 0)),
    back: onceShown(rewind),
    on: onceShown(advance),
    end: onceShown(() => pauseAt(() => furthest)),
    seek: onceShown((position) => {
      dragged = position * MS;
      pauseAt(() => dragged);
    }),
  });
  document.addEventListener("keydown", ({ key }) => key === "Escape" && subject && inspect(null));
  const followLink = ({ hash }) => {
    link = null; // the old run must not overwrite this address
    document.documentElement.setAttribute("data-opening", ""); // until then, a lecture shows a still picture
    if (!site && /^#\d\//.test(hash)) location.replace(`./${hash}`);
    else if (!site && hash.startsWith("#story/")) location.replace(`story${hash}`);
    else if (/^#(v2\/|v3\/check=\w+\/model=)/.test(hash)) openCluster(hash);
    else if (query("iframe")) location.reload();
    else openAddress(hash);
  };
  if (window.parent !== window) { // embedded in a lesson, whose settings apply
    query("header").hidden = true;
    addEventListener("storage", ({ key, newValue }) => {
      if (key === "seatrial-language") query(`[data-speak="${newValue}"]`)?.click();
      if (key === "seatrial-theme") document.documentElement.dataset.theme = newValue;
    });
  }
  new MutationObserver(() => enqueue(() => {})).observe(document.documentElement, { attributeFilter: ["data-lang"] });
  if (isLive) {
    addEventListener("hashchange", ({ newURL }) => followLink(new URL(newURL)));
    setInterval(writeAddress, ADDRESS_INTERVAL);
    followLink(location);
  } else {
    enqueue(() => show(packed));
  }
  requestAnimationFrame(tick);
})();
