// Writes and reads links of version 3, whose first field is a checksum of the others. See `seatrial.checker.trace.link`.
const crc32 = (text) => {
  let crc = ~0;
  for (const byte of new TextEncoder().encode(text)) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return (~crc >>> 0).toString(16).padStart(8, "0");
};

// `fields` is text such as "mutant=vote-twice/time=0".
const checkedLink = (fields) => `#v3/check=${crc32(fields)}/${fields}`;

// Returns the values of a link's fields by name, or null if the link is damaged.
const readCheckedLink = (hash) => {
  const link = hash.replace(/\.$/, ""); // a sentence may end with the link
  const fields = link.split("/").slice(2);
  if (link !== checkedLink(fields.join("/"))) return null;
  return Object.fromEntries(fields.map((field) => field.split("=").map(decodeURIComponent)));
};
