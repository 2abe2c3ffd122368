// Downloads precomputed runs, and keeps the pool of Web Workers that simulate all other runs of experiments.

// A WebAssembly heap never shrinks, so only stopping a worker frees its memory.
const idleMilliseconds = 120_000;

const idleWorkers = [];
const workersByRun = new Map();
let canStartWorkers = true;

// Returns the bytes of one of the site's files, or null if it is unavailable.
export async function download(path) {
  try {
    const response = await fetch(path, { cache: 'no-cache' });
    return response.ok ? new Uint8Array(await response.arrayBuffer()) : null;
  } catch {
    return null;
  }
}

// Returns the result as UTF-8 JSON, or null if the run was canceled or no worker can start.
// The caller limits the number of concurrent runs, and with it the size of the pool.
export async function run(id, request) {
  const worker = takeIdleWorker() ?? startWorker();
  if (!worker) return null;

  workersByRun.set(id, worker);
  const response = await send(worker, request);
  workersByRun.delete(id);
  if (response.kind === 'ended') {
    keepIdle(worker);
    return response.result;
  }

  worker.terminate();
  // Rejecting with an Error would add its stack trace to the message that the user sees.
  if (response.kind === 'failed') return Promise.reject(response.message);
  canStartWorkers = false;
  return null;
}

export function cancel(id) {
  workersByRun.get(id)?.postMessage({ kind: 'cancel' });
}

function send(worker, request) {
  return new Promise(resolve => {
    worker.onmessage = event => resolve(event.data);
    worker.onerror = event => {
      event.preventDefault();
      resolve({ kind: 'unavailable' });
    };
    worker.postMessage({ kind: 'run', request, build: Blazor.runtime.getConfig().resources.hash });
  });
}

function startWorker() {
  try {
    return canStartWorkers ? new Worker(new URL('experiment-worker.js', import.meta.url), { type: 'module' }) : null;
  } catch {
    return null;
  }
}

function takeIdleWorker() {
  const idle = idleWorkers.pop();
  clearTimeout(idle?.timer);
  return idle?.worker;
}

function keepIdle(worker) {
  const stopOldest = () => idleWorkers.shift().worker.terminate();
  idleWorkers.push({ worker, timer: setTimeout(stopOldest, idleMilliseconds) });
}
