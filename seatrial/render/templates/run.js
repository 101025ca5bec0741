// The user's run, stored as a tree so that undone branches are kept. Uses no DOM.
class Run {
  constructor(model, correct = null) {
    this.model = model;
    this.correct = correct;
  }

  async begin() {
    this.current = await this.createNode(this.model.start);
    this.first = this.current;
  }

  // `since` maps each violated or reached property to its first depth and message. `exceeds` is a mask of bounds.
  async createNode(state, parent = null, step = {}) {
    await this.model.load([state]);
    const exceeds = (parent?.exceeds ?? 0) | (step.exceeds ?? 0);
    const node = { ...step, state, parent, exceeds, depth: parent ? parent.depth + 1 : 0, next: [], since: new Map(parent?.since) };
    node.picture = await this.model.pictureOf?.(state);
    this.model.evaluate(state, parent?.state).forEach(([property, text]) => {
      if (!node.since.has(property)) node.since.set(property, { depth: node.depth, text });
    });
    return node;
  }

  async after(current, step) {
    let next = current.next.find((item) => item.action === step.action);
    if (!next) {
      const { locals, messages, ...attributes } = step;
      next = await this.createNode({ locals, messages }, current, attributes);
      next.deviation = await this.findDeviation(current.state, step);
      current.next.push(next);
    }
    return next;
  }

  // Replay the wanted steps from the initial state. Returns the first one that is not enabled, if any.
  async follow(wanted, matches) {
    let current = this.first;
    let missing;
    for (const target of wanted) {
      const step = this.steps(current).find((item, at) => this.isAllowed(item) && matches(item, at, target));
      if (!step) {
        missing = target;
        break;
      }
      current = await this.after(current, step);
    }
    this.go(current);
    return missing;
  }

  go(current) {
    for (let item = current; item.parent; item = item.parent) item.parent.last = item;
    this.current = current;
  }

  steps(current = this.current) { return this.model.steps(current.state); }

  // Live pages ignore bounds.
  isAllowed(step) { return this.model.fetchStates !== null || !step.exceeds; }

  path(current = this.current) { return current.parent ? [...this.path(current.parent), current] : [current]; }

  // The run up to a node, for a URL fragment: each step's index among the enabled actions.
  encode(node) {
    return this.path(node).slice(1).map((item) => this.steps(item.parent).findIndex((step) => step.action === item.action).toString(36)).join(".");
  }

  // Return how the correct protocol's result for this step differs, or null if it is the same.
  async findDeviation(before, step) {
    const { model, correct } = this;
    if (!correct) return null;
    const toCorrectIds = ({ locals, messages }) => ({
      locals: locals.map((item) => model.correct.locals[item]),
      messages: messages.map((item) => model.correct.messages[item]).sort((first, other) => correct.order[first] - correct.order[other]),
    });
    const [state, reached] = [toCorrectIds(before), toCorrectIds(step)];
    if ([...state.locals, ...state.messages].includes(-1)) return null;
    await correct.load([state]);
    const { description, parts } = model.actions[step.action];
    const deviation = correct.steps(state).find((item) => correct.actions[item.action].description === description);
    if (!deviation) return { sent: null };
    if (`${deviation.locals};${deviation.messages}` === `${reached.locals};${reached.messages}`) return null;
    const index = deviation.locals.findIndex((item, at) => item !== reached.locals[at]);
    const summary = index < 0 ? null : correct.figures[deviation.locals[index]].summary;
    return {
      index: index < 0 ? parts.at(-2) : index,
      sent: deviation.sent.map((item) => correct.messages[item][2]),
      summary: summary === null || summary === model.figures[step.locals[index]].summary ? null : summary,
    };
  }
}
