// Lists the gallery's entries that match every filter: in their sections, or by rank if there is a query.
(() => {
  "use strict";
  const query = (selector) => document.querySelector(selector);
  const queryAll = (selector) => Array.from(document.querySelectorAll(selector));
  // A citation links to the site itself, and the player opens it.
  const forward = () => {
    const player = query("#live a");
    if (player && /^#v\d/.test(location.hash)) location.replace(player.href + location.hash);
  };
  addEventListener("hashchange", forward);
  forward();

  const box = query("#search");
  if (!box) return;
  const entries = queryAll(".pieces > li");
  const lists = entries.map((entry) => entry.parentElement);
  const menus = queryAll(".filters select");
  const controls = [box, ...menus];
  const search = createSearch(entries.map((entry) => JSON.parse(entry.dataset.terms)));
  const applyFilters = () => {
    const isSearch = box.value.trim() !== "";
    const candidates = isSearch ? search(box.value).map((index) => entries[index]) : entries;
    const found = candidates.filter((entry) => menus.every(({ value, dataset }) => value === "" || entry.dataset[dataset.by] === value));
    entries.forEach((entry, index) => {
      entry.hidden = !found.includes(entry);
      lists[index].append(entry);
    });
    if (isSearch) query("#results").append(...found);
    queryAll("section.topic").forEach((section) => { section.hidden = !section.querySelector(".pieces > li:not([hidden])"); });
    query("#found").textContent = found.length;
    query("#suggestions").hidden = found.length > 0;
    document.body.classList.toggle("searching", isSearch);
  };
  // Browsers differ in when they restore a form after Back, so the history's entry keeps the values.
  const onInput = () => {
    history.replaceState(controls.map(({ value }) => value), "");
    applyFilters();
  };
  controls.forEach((control, index) => {
    control.value = history.state?.[index] ?? "";
    control.addEventListener("input", onInput);
  });
  queryAll("#suggestions button").forEach((button) => button.addEventListener("click", () => {
    menus.forEach((menu) => { menu.value = ""; });
    box.value = button.innerText;
    onInput();
  }));
  applyFilters();
})();
