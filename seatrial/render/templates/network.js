// Answers which links are cut and which cards are down in a state. A cut is one or two process ids. Uses no DOM.
class Network {
  constructor(model) { this.model = model; }

  // A local state lists its cuts only if they differ from those of the initial state.
  cuts({ locals }) {
    const initial = (this.model.cuts ?? []).map(String);
    const changed = locals.map((local) => this.model.figures[local].cuts?.map(String)).filter(Boolean);
    const kept = initial.filter((cut) => changed.every((cuts) => cuts.includes(cut)));
    const added = changed.flat().filter((cut) => !initial.includes(cut));
    return [...new Set([...kept, ...added])].map((cut) => cut.split(",").map(Number));
  }

  // The links that a step cuts and heals.
  change(before, after) {
    const without = (cuts, others) => cuts.filter((cut) => !others.map(String).includes(String(cut)));
    const [old, now] = [before, after].map((state) => this.cuts(state));
    return { cut: without(now, old), healed: without(old, now) };
  }

  isCut(state, first, second) { return this.cuts(state).some((cut) => cut.every((end) => end === first || end === second)); }

  // The processes between which links are drawn: those with a figure or a cut link, or else all. Hosts have none.
  peers(state) {
    const { cuts, processes, figures } = this.model;
    if (!cuts || state.locals.some((local) => figures[local].parts)) return [];
    const visible = [...processes.keys()].filter((process) => !processes[process][1]);
    const drawn = visible.filter((process) => figures[state.locals[process]].role !== undefined);
    const ends = this.cuts(state).flat();
    return drawn.length ? visible.filter((process) => drawn.includes(process) || ends.includes(process)) : visible;
  }

  links(state) { return this.peers(state).flatMap((first, at, all) => all.slice(at + 1).map((second) => [first, second])); }

  // The groups of peers that no link joins. There are several if the network is partitioned.
  groups(state) {
    let groups = this.peers(state).map((peer) => [peer]);
    this.links(state).filter((link) => !this.isCut(state, ...link)).forEach((link) => {
      const joined = groups.filter((group) => link.some((end) => group.includes(end)));
      groups = [...groups.filter((group) => !joined.includes(group)), joined.flat().sort((first, other) => first - other)];
    });
    return groups.sort(([first], [other]) => first - other);
  }

  // A host is down if all of its components are.
  isDown({ locals }, card) {
    const { figures, processes } = this.model;
    const parts = locals.flatMap((local) => figures[local].parts ?? []).filter(([at]) => at === card);
    return parts.length ? parts.every(([, , , isDown]) => isDown) : locals.some((local, process) => processes[process][2] === card && figures[local].down);
  }
}
