// Ranks traces for a query in English or Chinese. See `GalleryEntry.search_terms`. Uses no DOM.
const createSearch = (documents) => {
  const FILLERS = new Set("a about after an and are at be by can do does for from get go goes happen happens how i if in is it its me my need of on or show that the to what when why with".split(" "));
  const WEIGHTS = { title: 3, topics: 3, text: 1 };
  const PHRASE_WEIGHT = 3; // for each word of a topic's name that the query has in full
  const MIN_SHARE = 0.5; // of a query, that a result must have: by the number of its words, or by their rarity
  const stem = (word) => word.replace(/^(los[st]|loses|losses)$/, "lose").replace(/(?<=...)(ures?|ing|ed|es|s|e)$/, "");
  // Chinese has no spaces, so each pair of adjacent characters counts as a word.
  const wordsOf = (text) => (text.normalize("NFKC").toLowerCase().match(/\p{sc=Han}+|[^\P{L}\p{sc=Han}]+\d*|\d+/gu) ?? []).flatMap((word) => {
    if (!/\p{sc=Han}/u.test(word)) return FILLERS.has(word) ? [] : [stem(word)];
    return word.length === 1 ? [word] : Array.from(word.slice(1), (second, index) => word[index] + second);
  });
  const index = documents.map((item) => ({
    ...item,
    fields: Object.entries(WEIGHTS).map(([name, weight]) => [weight, [...new Set(wordsOf(item[name].flat().join(" ")))]]),
    phrases: item.topics.flat().map(wordsOf),
  }));

  // Returns the indexes of the matching documents, best first. Of equal ones, the shorter run is easier to read.
  return (query) => {
    const id = query.normalize("NFKC").toUpperCase().match(/\bST-[A-Z0-9]+|^\s*[A-Z2-7]{5,10}\s*$/)?.[0].trim();
    const identified = [...index.keys()].filter((at) => id && index[at].id.includes(id));
    if (identified.length || id?.startsWith("ST-")) return identified;
    const words = [...new Set(wordsOf(query))];
    const columns = words.map((word) => {
      const isPartial = word === words.at(-1) && !index.some(({ fields }) => fields.some(([, known]) => known.includes(word))); // still being typed
      const has = (known) => known.some((other) => (isPartial ? other.startsWith(word) : other === word));
      const weights = index.map(({ fields }) => fields.reduce((sum, [weight, known]) => sum + weight * has(known), 0));
      const count = weights.filter(Boolean).length;
      return { weights, rarity: count ? Math.log(1 + index.length / count) : 1 };
    });
    const sum = (value) => columns.reduce((total, column) => total + column.rarity * value(column), 0);
    const results = index.map(({ name, phrases, steps }, at) => {
      const phrase = Math.max(0, ...phrases.filter((other) => other.every((word) => words.includes(word))).map(({ length }) => length));
      const score = name === query.trim() ? Infinity : sum(({ weights }) => weights[at]) + PHRASE_WEIGHT * phrase;
      const has = ({ weights }) => weights[at] > 0;
      const share = Math.max(columns.filter(has).length / columns.length, sum(has) / sum(() => 1));
      return { at, steps, score, isMatch: phrase > 1 || share > MIN_SHARE };
    });
    return results.filter(({ isMatch }) => isMatch).sort((one, other) => other.score - one.score || one.steps - other.steps).map(({ at }) => at);
  };
};
