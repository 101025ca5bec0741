// Hides the gallery entries that do not match every filter, and any section left empty.
(() => {
  "use strict";
  // A citation links to the site itself, and the player opens it.
  const forward = () => {
    const player = document.querySelector("#live a");
    if (player && /^#v\d/.test(location.hash)) location.replace(player.href + location.hash);
  };
  addEventListener("hashchange", forward);
  forward();
  const entries = Array.from(document.querySelectorAll(".pieces > li"));
  const filters = Array.from(document.querySelectorAll(".filters [data-by]"));
  const matches = (entry) => filters.every((filter) => {
    const [wanted, field] = [filter.value.trim().toLowerCase(), filter.dataset.by];
    if (field === "text") return wanted.split(/\s+/).every((word) => `${entry.textContent} ${entry.dataset.cites}`.toLowerCase().includes(word));
    return wanted === "" || entry.dataset[field].toLowerCase() === wanted;
  });
  const applyFilters = () => {
    entries.forEach((entry) => { entry.hidden = !matches(entry); });
    document.querySelectorAll("section.topic").forEach((section) => { section.hidden = !section.querySelector(".pieces > li:not([hidden])"); });
    document.getElementById("found").textContent = entries.filter((entry) => !entry.hidden).length;
  };
  filters.forEach((filter) => filter.addEventListener("input", applyFilters));
  if (filters.length) applyFilters(); // browsers restore form values when navigating back
})();
