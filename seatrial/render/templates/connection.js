// Sends a page's requests to Python: on the server of `seatrial play`, or, on a static `site`, in worker.js.
// Returns a function from a request to the promise of its answer.
const connect = (site, { gettext, isChinese }) => {
  // See `seatrial.teaching._answers`. Further lines of an error are for programmers.
  const unwrap = (reply) => {
    if ("answer" in reply) return reply.answer;
    throw new Error(((isChinese() && reply.translation) || reply.error).split("\n")[0]);
  };
  const stopped = () => {
    const command = createElement("pre", {}, `${document.body.dataset.command} --run "${location.href}"`);
    document.querySelector("#stopped")?.remove();
    document.body.append(createElement("div", { id: "stopped", role: "alert" }, createElement("p", {}, gettext("This command opens your run again:")), command));
    return new Error(gettext("The server for this page has stopped."));
  };
  if (!site) {
    return async (request) => {
      const headers = { Accept: "application/vnd.seatrial.reply+json" };
      const response = await fetch("", { method: "POST", headers, body: JSON.stringify(request) }).catch(() => null);
      if (!response?.ok) throw stopped();
      return unwrap(await response.json());
    };
  }
  const loading = document.querySelector("#loading");
  const waiting = []; // the worker answers in order
  let worker;
  let failure;
  const fail = (reason) => {
    failure = new Error(gettext("Python could not start in this browser: {}", reason));
    loading.hidden = true;
    waiting.splice(0).forEach(({ reject }) => reject(failure));
  };
  const receive = ({ data }) => {
    if ("progress" in data) loading.querySelector("progress").value = data.progress;
    else if ("failure" in data) fail(data.failure);
    else {
      loading.hidden = true;
      waiting.shift().resolve(data);
    }
  };
  const start = () => {
    if (location.protocol === "file:") {
      fail(gettext("this page needs a web server, such as python -m http.server"));
      return;
    }
    loading.hidden = false;
    worker = new Worker("worker.js", { type: "module" });
    worker.onmessage = receive;
    worker.onerror = () => fail(gettext("worker.js could not be loaded"));
    worker.postMessage(site);
  };
  const send = (request) => new Promise((resolve, reject) => {
    if (!worker && !failure) start();
    if (failure) {
      reject(failure);
      return;
    }
    waiting.push({ resolve, reject });
    worker.postMessage(JSON.stringify(request));
  }).then(unwrap);
  // Ends Python, even in an endless loop. Open requests get no answer, and the next one starts it again.
  send.stop = () => {
    worker?.terminate();
    worker = null;
    waiting.length = 0;
  };
  return send;
};
