// Shows the picture of a state. Python draws it: a live page fetches it, and a static page looks it up.

// See `seatrial.teaching.picture_table` for the format. Returns the SVG source in each language.
const lookUpPicture = ({ nodes, drawings, lines }, { locals }) => {
  const number = locals.reduce((node, local) => nodes[node]?.[local], nodes.length - 1);
  return (drawings[number] ?? []).map((drawing) => drawing.map((line) => lines[line]).join("\n"));
};

const createPicture = ({ gettext, isChinese }) => {
  const parse = ({ picture }) => new DOMParser().parseFromString(picture[Number(isChinese())], "image/svg+xml").documentElement;

  // Map each host, component and fact to its text and styles, without its position. A host excludes its components.
  const appearances = (svg) => new Map(Array.from(svg.querySelectorAll(".machine, .component, .fact"), (group) => {
    const own = Array.from(group.querySelectorAll("text, rect")).filter((item) => item.closest(".machine, .component, .fact") === group);
    const host = group.closest(".machine")?.querySelector("text").textContent;
    return [group, JSON.stringify([host, ...own.map((item) => [item.getAttribute("class"), item.textContent])])];
  }));

  // If a host has changed as a whole, its programs are not marked too.
  const findChanges = (svg, previous) => {
    const old = new Set(appearances(previous).values());
    const changed = [...appearances(svg)].filter(([, appearance]) => !old.has(appearance)).map(([group]) => group);
    return changed.filter((group) => !changed.includes(group.parentElement.closest(".machine")) || group.querySelector(".workload, .absent"));
  };

  // The picture grows with pods and faults. Room for that is reserved at the start, so that its scale stays fixed.
  const RESERVE = 150;
  let height = 0;
  const reserveRoom = (svg) => {
    const box = svg.viewBox.baseVal;
    height = Math.max(height || box.height + RESERVE, box.height);
    svg.setAttribute("viewBox", `0 0 ${box.width} ${height}`);
    [svg, svg.querySelector("rect")].forEach((item) => item.setAttribute("height", height));
  };

  return ({ current }) => {
    if (!current.picture?.length) return null;
    const svg = parse(current);
    reserveRoom(svg);
    const changed = current.parent?.picture?.length ? findChanges(svg, parse(current.parent)) : [];
    // The page's style sheet uses some of the same class names.
    svg.querySelectorAll("[class]").forEach((item) => item.removeAttribute("class"));
    changed.forEach((group) => {
      group.setAttribute("class", "altered");
      group.append(createShape("circle", { cy: group.querySelector("rect") ? 1 : 10, r: 4.5 }));
    });
    return createElement("figure", { className: "cluster" }, svg, createElement("figcaption", {}, changed.length ? `● ${gettext("changed in this step")}` : ""));
  };
};
