// Draws the logs of a running cluster, with the nextIndex and matchIndex of the newest leader.
const newestLeader = (servers) => servers.filter(({ role }) => role[0] === "leader").sort((first, second) => second.term - first.term)[0];

const renderLogs = (servers, { gettext }, onInspect) => {
  const MIN_COLUMNS = 12;
  const MAX_LABEL = 5;
  const progress = newestLeader(servers)?.progress ?? {};
  const length = Math.max(MIN_COLUMNS, ...servers.map(({ log }) => log.length + 1));
  const row = (heading, cell) => createElement("tr", {}, heading, ...Array.from({ length }, (_, index) => cell(index + 1)));
  const entry = ({ log, values, committed, compacted }, index) => {
    if (index > log.length) return createElement("span");
    const [term, value] = [log[index - 1], values[index - 1]];
    const label = value.length > MAX_LABEL ? `${value.slice(0, MAX_LABEL - 1)}…` : value;
    const [box] = renderBoxes([[label, term, committed[index - 1]]]);
    box.title = value;
    box.classList.toggle("compacted", index <= compacted);
    return box;
  };
  const cell = (server, index) => {
    const [next, match] = progress[server.name] ?? [];
    const mark = (className, title, symbol) => createElement("i", { className, title, role: "img", ariaLabel: title }, symbol);
    const marks = [index === next ? mark("next", "nextIndex", "▲") : null, index === match ? mark("match", "matchIndex", "●") : null];
    return createElement("td", {}, entry(server, index), ...marks);
  };
  const name = (server) => createElement("button", { type: "button", title: gettext("Inspect"), onclick: () => onInspect({ server: server.name }) }, server.name);
  const column = (text) => createElement("th", { scope: "col" }, text);
  return [
    row(column(gettext("index")), column),
    ...servers.map((server) => row(createElement("th", { scope: "row" }, name(server)), (index) => cell(server, index))),
  ];
};
