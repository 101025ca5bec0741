// Animates sent and delivered messages. Call it before redrawing, and call the returned function afterwards.
const animateMessages = (model, number) => {
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) return () => {};
  const messageElements = () => Array.from(document.querySelectorAll("[data-message]"));
  const cardBounds = (process) => document.querySelector(`[data-place="${model.processes[process][2]}"]`)?.getBoundingClientRect();
  const animate = (element, from, to) => element.animate([from, to].map(({ x, y }) => ({ translate: `${x}px ${y}px` })), { duration: 450, easing: "ease-in-out" });
  const offset = (box, other) => ({ x: other.x + other.width / 2 - box.x - box.width / 2, y: other.y + other.height / 2 - box.y - box.height / 2 });
  const origin = { x: 0, y: 0 };
  const before = new Set(messageElements().map((item) => item.dataset.message));
  const { message, fate: delivery } = model.actions[number];
  const old = message === undefined ? null : document.querySelector(`[data-message="${message}"]`);
  const box = old?.getBoundingClientRect();
  return () => {
    messageElements().filter((item) => !before.has(item.dataset.message)).forEach((item) => {
      const sender = model.senderOf(item.dataset.message, number);
      const from = sender >= 0 && cardBounds(sender);
      if (from) animate(item, offset(item.getBoundingClientRect(), from), origin);
    });
    const to = box && delivery === "received" && cardBounds(model.messages[message][1]);
    if (!to) return;
    old.classList.add("ghost");
    Object.assign(old.style, { left: `${box.x}px`, top: `${box.y}px` });
    document.body.append(old);
    delete old.dataset.message;
    animate(old, origin, offset(box, to)).finished.then(() => old.remove());
  };
};
