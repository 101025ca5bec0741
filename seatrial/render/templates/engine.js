// Executes a model from its transition table; see `seatrial.teaching.reaction_table` for the format.
// A state holds one local state id per process and the sorted ids of the messages in flight. A live page loads
// missing entries with `fetchStates`; on a static page, a missing entry means a disabled action. Uses no DOM.
class Model {
  constructor(model, fetchStates = null) {
    Object.assign(this, model, { fetchStates, figures: [], messages: [], order: [], actions: [], reactions: [], resultCache: new Map(), incomplete: false });
    this.actionKinds.forEach((kind) => { kind.actions = []; });
    this.properties.forEach((item) => Object.assign(item, { classes: [], results: {} }));
    this.correct = { locals: [], messages: [] };
    this.start = { locals: this.first, messages: this.firstMessages };
  }

  // Add new entries to the table.
  applyDelta({ figures, messages, order, actions, actionKinds, reactions, branches, classes, results, correct }) {
    const add = (all, more) => more.forEach((item) => all.push(item));
    add(this.figures, figures);
    add(this.messages, messages);
    add(this.actions, actions);
    add(this.reactions, figures.map(() => new Map()));
    if (order) this.order = order;
    const [locals, events, afters, masks, sends] = reactions;
    locals.forEach((local, at) => {
      const [after, exceeds, sent] = [afters[at], masks[at], sends[at]];
      const passed = after === null ? null : -1 - sent.pop();
      this.reactions[local].set(events[at], after === null ? null : { after, exceeds, sent, passed });
    });
    branches.forEach(([local, event, ...numbers]) => { this.reactions[local].get(event).branches = numbers; });
    this.actionKinds.forEach((kind, index) => add(kind.actions, actionKinds[index]));
    this.properties.forEach((item, index) => {
      add(item.classes, classes[index]);
      Object.assign(item.results, results[index]);
    });
    Object.entries(correct ?? {}).forEach(([key, numbers]) => add(this.correct[key], numbers));
  }

  // Fetch the entries needed to take and evaluate every step from these states.
  async load(states) {
    const missing = this.fetchStates ? states.filter((item) => !this.isLoaded(item)) : [];
    if (missing.length) await this.fetchStates(this, missing);
  }

  isLoaded(state) {
    this.incomplete = false;
    this.evaluate(state);
    this.steps(state).forEach((step) => this.evaluate(step, state));
    return !this.incomplete;
  }

  // Return an action's successor state, exceeded bounds and sent messages; or its branches; or null if it is disabled.
  take(state, number) {
    const action = this.actions[number];
    const locals = state.locals.slice();
    const messages = state.messages.slice();
    const sent = [];
    let exceeds = 0;
    let passed = null;
    let branches = null;
    for (let part = 0; part < action.parts.length; part += 2) {
      const process = action.parts[part];
      const event = action.parts[part + 1];
      const reaction = this.reactions[locals[process]].get(event < 0 ? passed + process : event);
      if (!reaction) {
        this.incomplete ||= reaction === undefined;
        return null;
      }
      locals[process] = reaction.after;
      exceeds |= reaction.exceeds;
      passed = reaction.passed;
      branches = reaction.branches ?? branches;
      sent.push(...reaction.sent);
    }
    if (branches) return { branches };
    const [isBag, capacity, copies] = this.network;
    if (action.consumes) messages.splice(messages.indexOf(action.message), 1);
    sent.forEach((item) => { if (isBag || !messages.includes(item)) messages.push(item); });
    messages.sort((item, other) => this.order[item] - this.order[other]);
    if (capacity !== null && messages.length > capacity) exceeds |= 1;
    if (isBag && copies !== null && messages.some((item, at) => messages[at + copies] === item)) exceeds |= 2;
    return { action: number, locals, messages, exceeds, sent };
  }

  // The sender of a message that an action sent, or -1. An anonymous message comes from the acting process.
  senderOf(message, action) {
    const [source] = this.messages[message];
    return source >= 0 ? source : this.actions[action]?.of ?? -1;
  }

  // Whether the step that led to a node of a run visibly changed a process.
  hasChanged(process, { parent, state, action }) {
    return Boolean(parent) && parent.state.locals[process] !== state.locals[process] && this.actions[action].bookkeeper !== process;
  }

  // Return the enabled steps in the model's order, including those that exceed a bound.
  steps(state) {
    const found = [];
    const messages = [...new Set(state.messages)];
    let isUrgent = false;
    for (const { priority, perMessage, actions } of this.actionKinds) {
      if (isUrgent && priority < 0) continue;
      for (const number of perMessage ? messages.map((item) => actions[item]) : actions) {
        const step = number < 0 ? null : this.take(state, number);
        if (step) {
          found.push(step);
          isUrgent ||= priority > 0;
        }
      }
    }
    const branches = found.flatMap((step) => step.branches ?? []).map((number) => this.take(state, number));
    return [...found.filter((step) => !step.branches), ...branches.filter(Boolean)];
  }

  // Evaluate the properties on a state and the step that led to it. Returns [property, message] pairs.
  evaluate(state, before = null) {
    const key = state.locals.join();
    let found = this.resultCache.get(key);
    if (!found) {
      const wasIncomplete = this.incomplete;
      this.incomplete = false;
      found = this.evaluateShapes(["one", "pair", "all"], state);
      if (!this.fetchStates || !this.incomplete) this.resultCache.set(key, found);
      this.incomplete ||= wasIncomplete;
    }
    return [...found, ...this.evaluateShapes(["message", "step", "transition"], state, before)];
  }

  evaluateShapes(shapes, { locals, messages }, before) {
    const found = [];
    this.properties.forEach(({ shape, classes, results }, property) => {
      if (!shapes.includes(shape)) return;
      const relevant = locals.map((item) => classes[item]).filter((item) => item >= 0);
      const keys = shape === "message" ? messages : shape === "transition" ? (before ? [`${before.locals},${locals}`] : [])
        : shape === "step" ? locals.flatMap((item, index) => (before && before.locals[index] !== item ? [`${before.locals[index]},${item}`] : []))
          : shape === "all" ? [relevant.join()]
            : shape === "one" ? relevant
              : relevant.flatMap((item, index) => [item, ...relevant.filter((_, other) => other !== index).map((other) => `${item},${other}`)]);
      new Set(keys).forEach((key) => {
        this.incomplete ||= results[key] === undefined;
        if (results[key] !== undefined && results[key] !== null) found.push([property, results[key]]);
      });
    });
    return found;
  }

  // Search breadth-first for a step that satisfies `isGoal`; `actions` is null if none is found. Visits at most
  // `limit` states and exceeds only the `allowed` bounds. Calls `yieldToBrowser` periodically to keep the page
  // responsive, and stops if it returns false.
  async findPath(from, isGoal, limit, yieldToBrowser, allowed = 0) {
    const seen = new Set([`${from.locals};${from.messages}`]);
    const queue = [{ state: from, action: null, parent: null }];
    for (let at = 0; at < queue.length; at += 1) {
      const cancelled = at % 500 === 499 && !(await yieldToBrowser());
      if (cancelled || queue.length > limit) return { actions: null, states: queue.length, exhausted: false };
      const { state: current } = queue[at];
      if (this.fetchStates && !this.isLoaded(current)) await this.load(queue.slice(at, at + 500).map((item) => item.state));
      for (const step of this.steps(current)) {
        const key = `${step.locals};${step.messages}`;
        if (step.exceeds & ~allowed) continue;
        const node = { state: { locals: step.locals, messages: step.messages }, action: step.action, parent: queue[at] };
        if (!seen.has(key)) queue.push(node);
        seen.add(key);
        if (isGoal(this.evaluate(node.state, current))) { // a step can meet the goal even if its state is known
          const actions = [];
          for (let item = node; item.parent; item = item.parent) actions.unshift(item.action);
          return { actions, states: queue.length, exhausted: false };
        }
      }
    }
    return { actions: null, states: queue.length, exhausted: true };
  }
}
