// Draws the run as a horizontal space-time diagram. Lengths are in rem, so that it scales with the text.
const createTimeline = ({ gettext, textAt, describeAction }, jump) => {
  const COLUMN = 3;
  const HEAD = 1.9;
  const line = (className, x1, y1, x2, y2) => createShape("line", { class: className, x1, y1, x2, y2 });

  const renderDiagram = (model, path, now) => {
    const lanes = model.cards.map((_, card) => card).filter((card) => !model.cards[card][1]);
    const gap = Math.max(0.9, Math.min(1.3, 7 / lanes.length));
    const [width, height] = [path.length * COLUMN, HEAD + gap * lanes.length - 0.4];
    const x = (at) => (at + 0.5) * COLUMN;
    const y = (card) => HEAD + gap * lanes.indexOf(card);
    const endpoints = (message, before) => [model.senderOf(message, path[sentAt(message, before)]?.action), model.messages[message][1]]
      .map((process) => model.processes[process]?.[2]);
    const isDrawn = (ends) => ends.every((card) => lanes.includes(card));
    const sentAt = (message, before) => path.findLastIndex((item, at) => at < before && item.sent?.includes(message));
    const network = new Network(model);
    const heights = (cut) => cut.map((process) => model.processes[process][2]).filter((card) => lanes.includes(card)).map(y);
    // A state lasts from its step to the next. A band joins the ends of a cut link, and a lane is dotted while down.
    const parts = path.flatMap(({ state }, at) => {
      const [from, to] = [at ? x(at) : 0, Math.min(x(at + 1), width)];
      const bands = network.cuts(state).map(heights).filter((ends) => ends.length).map((ends) => {
        const top = Math.min(...ends) - 0.25;
        return createShape("rect", { class: "band", x: from, y: top, width: to - from, height: Math.max(...ends) + 0.25 - top });
      });
      return [...bands, ...lanes.map((card) => line(network.isDown(state, card) ? "lane stopped" : "lane", from, y(card), to, y(card)))];
    });
    // A process on several hosts changes only on those whose component differs.
    const changedCards = ({ parent, state }, process) => {
      const [old, now] = [parent.state, state].map(({ locals }) => model.figures[locals[process]].parts ?? []);
      if (now.length < 2) return [model.processes[process][2]];
      return now.filter((part, at) => JSON.stringify(part) !== JSON.stringify(old[at])).map(([card]) => card);
    };
    const renderLinkChange = (cut, at, isCut) => {
      const ends = heights(cut);
      if (!ends.length) return [];
      const marks = ends.map((end) => (isCut ? createCross(x(at), end, 0.3) : createShape("circle", { class: "mended", cx: x(at), cy: end, r: 0.3 })));
      return [line(isCut ? "severed" : "mended", x(at), ends[0], x(at), ends.at(-1)), ...marks];
    };
    path.forEach((item, at) => {
      if (!item.parent) return;
      const { message, fate: delivery, at: card } = model.actions[item.action];
      const ends = message === undefined ? [] : endpoints(message, at);
      if (message !== undefined && isDrawn(ends)) {
        const [from, to] = ends.map(y);
        const start = Math.max(sentAt(message, at), 0);
        const part = delivery === "lost" ? 0.6 : 1;
        parts.push(line(`flight ${delivery}`, x(start), from, x(start) + (x(at) - x(start)) * part, from + (to - from) * part));
      }
      const changed = item.state.locals.flatMap((_, process) => (model.hasChanged(process, item) ? changedCards(item, process) : []));
      const { cut, healed } = network.change(item.parent.state, item.state);
      parts.push(...cut.flatMap((link) => renderLinkChange(link, at, true)), ...healed.flatMap((link) => renderLinkChange(link, at, false)));
      const actor = delivery === "lost" || cut.length || healed.length ? null : message === undefined ? card : ends[1];
      const crashes = (lane) => network.isDown(item.state, lane) && !network.isDown(item.parent.state, lane);
      lanes.filter((lane) => lane === actor || changed.includes(lane))
        .forEach((lane) => parts.push(crashes(lane) ? createCross(x(at), y(lane), 0.35) : createShape("circle", { class: item.deviation ? "wrong" : "dot", cx: x(at), cy: y(lane), r: 0.28 })));
    });
    [...new Set(path[now].state.messages)].forEach((message) => {
      const ends = endpoints(message, now + 1);
      const start = sentAt(message, now + 1);
      if (start >= 0 && isDrawn(ends)) parts.push(line("flight still", x(start), y(ends[0]), x(now) + 1.4, y(ends[0]) + (y(ends[1]) - y(ends[0])) * 0.7));
    });
    const names = createElement("div", { className: "names", ariaHidden: "true" }, ...lanes.map((card) => {
      const name = createElement("span", {}, model.cards[card][0]);
      name.style.top = `${y(card)}rem`;
      return name;
    }));
    names.style.height = `${height}rem`;
    names.style.minWidth = `${Math.max(...lanes.map((card) => model.cards[card][0].length)) * 0.56 + 1.2}rem`;
    return { height, names, picture: createShape("svg", { viewBox: `0 0 ${width} ${height}`, width: `${width}rem`, height: `${height}rem`, "aria-hidden": "true" }, ...parts) };
  };

  return ({ model, current }, path) => {
    const { height, names, picture } = renderDiagram(model, path, current.depth);
    const steps = path.map((item) => {
      const text = item.parent ? describeAction(model, item.action) : gettext("The initial state");
      const isBad = [...item.since].some(([card, { depth }]) => depth === item.depth && !model.properties[card].witness);
      const button = createElement("button", { type: "button", className: isBad ? "bad" : "", title: text, ariaLabel: `${item.depth}. ${text}` }, `${item.depth}`);
      if (item.parent && Object.values(new Network(model).change(item.parent.state, item.state)).flat().length) {
        button.replaceChildren(createElement("b", {}, textAt(model.actions[item.action].label[0])));
      }
      button.style.height = `${height}rem`;
      if (item === current) button.setAttribute("aria-current", "step");
      button.addEventListener("click", () => jump(item));
      const branches = item.parent?.next ?? [];
      const fork = createElement("button", { type: "button", className: "fork", title: gettext("Switch to another branch") }, `${branches.indexOf(item) + 1}/${branches.length}`);
      fork.addEventListener("click", () => jump(branches[(branches.indexOf(item) + 1) % branches.length]));
      return createElement("li", { className: item.depth > current.depth ? "ahead" : "" }, button, branches.length > 1 ? fork : null);
    });
    const timeline = document.querySelector("#past");
    timeline.replaceChildren(names, createElement("div", { className: "track" }, createElement("ol", {}, ...steps), picture));
    timeline.scrollLeft = timeline.querySelector("[aria-current]").parentElement.offsetLeft - timeline.clientWidth / 2;
  };
};
