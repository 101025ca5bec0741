// Sends a page's requests to Python: on the server of `seatrial play`, or, on a static `site`, in worker.js.
// Returns a function from a request to the promise of its answer.
const connect = (site, { gettext }) => {
  if (!site) {
    return async (request) => {
      const answer = await fetch("", { method: "POST", body: JSON.stringify(request) }).catch(() => null);
      if (answer === null) throw new Error(gettext("The server for this page has stopped. Run the command again."));
      if (!answer.ok) throw new Error(answer.status === 409 ? (await answer.text()).split("\n")[0] : answer.statusText);
      return answer.json();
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
      const { resolve, reject } = waiting.shift();
      if ("error" in data) reject(new Error(data.error));
      else resolve(data.answer);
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
  return (request) => new Promise((resolve, reject) => {
    if (!worker && !failure) start();
    if (failure) {
      reject(failure);
      return;
    }
    waiting.push({ resolve, reject });
    worker.postMessage(JSON.stringify(request));
  });
};
