// Formats text in the current language. Interface messages are keyed by their English; model texts by index.
const createFormatter = (phrases, texts) => {
  const isChinese = () => document.documentElement.dataset.lang === "zh-Hant";
  const gettext = (text, ...values) => {
    const template = (isChinese() && phrases[text]) || text;
    return values.reduce((filled, value) => filled.replace("{}", () => value), template);
  };
  const textAt = (number) => (isChinese() && texts[number][1]) || texts[number][0];
  const processName = (model, process) => model.processes[process][0];
  const linkName = (model, ends) => ends.map((process) => processName(model, process)).join("–");

  // Returns null unless the network is partitioned.
  const describePartition = (model, state) => {
    const groups = new Network(model).groups(state).map((group) => `{${group.map((process) => processName(model, process)).join(", ")}}`);
    return groups.length > 1 ? gettext("Partition: {}", groups.join(" | ")) : null;
  };

  const describeAction = (model, number) => {
    const { description, message, fate: delivery } = model.actions[number];
    if (message === undefined) return textAt(description);
    const [from, to, label] = model.messages[message];
    if (from < 0) return textAt(description); // an anonymous message
    const [source, destination] = [processName(model, from), processName(model, to)];
    if (delivery === "received") return gettext("{} receives “{}” from {}", destination, textAt(label), source);
    if (delivery === "lost") return gettext("“{}” from {} to {} is lost", textAt(label), source, destination);
    if (delivery === "duplicated") return gettext("{} receives a copy of “{}” from {}", destination, textAt(label), source);
    return textAt(description);
  };

  const describeBounds = (model, { exceeds }) => {
    const bounds = model.bounds.filter(([bit]) => bit & exceeds)
      .map(([, name, limit]) => (limit === null ? textAt(name) : `${textAt(name)} ${limit}`)).join(", ");
    return gettext("The protocol allows this step, but it exceeds this page's bounds: {}", bounds);
  };

  const describeDeviation = (model, { deviation, sent }) => {
    if (deviation.sent === null) return gettext("With the correct protocol this step is not possible.");
    const name = processName(model, deviation.index);
    if (deviation.sent.join() !== sent.map((item) => model.messages[item][2]).join()) {
      return deviation.sent.length ? gettext("With the correct protocol, {} sends “{}”.", name, deviation.sent.map(textAt).join("”, “"))
        : gettext("With the correct protocol, {} sends nothing.", name);
    }
    return deviation.summary === null ? gettext("With the correct protocol, {} ends up in a different state.", name)
      : gettext("With the correct protocol, {} is now: {}.", name, textAt(deviation.summary));
  };

  // A file has no Python, which a citation needs for the trace's id.
  const describeCiting = (command, link) => `${gettext("To get the id and the reference of this run, use these commands:")}\n${command} --run "${link}" -o trace.json\nseatrial cite trace.json`;

  // Capitalize a sentence, unless it starts with a name such as n1 or etcd.
  const capitalize = (text) => (/^(?!etcd )[a-z]+ /.test(text) ? text[0].toUpperCase() + text.slice(1) : text);

  return { isChinese, gettext, textAt, processName, linkName, describePartition, describeAction, describeBounds, describeDeviation, describeCiting, capitalize };
};
