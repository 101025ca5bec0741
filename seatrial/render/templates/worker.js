// Runs seatrial in Pyodide, beside the page, which stays responsive. See connection.js and `seatrial.teaching.live`.
// The first message describes the site. Each later one is a request, as JSON.
const DOWNLOADED = 0.5; // shares of the progress bar
const STARTED = 0.8;

// See `seatrial.teaching.live.bundle`.
const download = async ({ bundle, bytes }) => {
  const response = await fetch(bundle);
  if (!response.ok) throw new Error(`${bundle}: ${response.status}`);
  let received = 0;
  const counter = new TransformStream({
    transform: (chunk, controller) => {
      received += chunk.length;
      postMessage({ progress: (DOWNLOADED * received) / bytes });
      controller.enqueue(chunk);
    },
  });
  const stream = response.body.pipeThrough(counter).pipeThrough(new DecompressionStream("deflate"));
  const data = new Uint8Array(await new Response(stream).arrayBuffer());
  let offset = data.indexOf("\n".charCodeAt(0)) + 1;
  return JSON.parse(new TextDecoder().decode(data.subarray(0, offset))).map(([name, size]) => {
    offset += size;
    return [name, data.subarray(offset - size, offset)];
  });
};

const start = async (site) => {
  const parts = await Promise.all([import("./pyodide.js"), import("./pyodide.asm.js"), download(site)]);
  const [{ loadPyodide }, { default: createPyodideModule }, [[, library], ...files]] = parts;
  const here = new URL(".", location).href;
  const stdLibURL = URL.createObjectURL(new Blob([library]));
  const python = await loadPyodide({ indexURL: here, packageBaseUrl: here, stdLibURL, createPyodideModule });
  postMessage({ progress: STARTED });
  const directories = new Set(files.map(([name]) => name.slice(0, name.lastIndexOf("/") + 1)));
  directories.forEach((directory) => python.FS.mkdirTree(`${python.FS.cwd()}/${directory}`));
  files.forEach(([name, content]) => python.FS.writeFile(name, content, { canOwn: true }));
  const { respond } = python.pyimport("seatrial.teaching.live.worker");
  return (request) => JSON.parse(respond(site.scenario, request));
};

const lastLine = (error) => String(error.message).trim().split("\n").at(-1);

let ready;
onmessage = async ({ data }) => {
  if (!ready) {
    ready = start(data).catch((error) => postMessage({ failure: lastLine(error) }));
    return;
  }
  const respond = await ready;
  if (!respond) return;
  try {
    postMessage(respond(data));
  } catch (error) {
    postMessage({ error: lastLine(error) });
  }
};
