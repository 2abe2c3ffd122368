// A Web Worker that simulates one run at a time, with the same runtime files and assemblies as the page.
import './plain-http.js';
import { dotnet } from '../../_framework/dotnet.js';

// The worker can receive a cancellation only between slices.
const sliceMilliseconds = 250;

const loading = loadSimulator().catch(() => null);
let isCanceled = false;

async function loadSimulator() {
  // Compiling interpreter traces slows a worker's first run, and does not speed up its later runs.
  const runtime = await dotnet.withRuntimeOptions(['--no-jiterpreter-traces-enabled']).create();
  const exports = await runtime.getAssemblyExports(runtime.getConfig().mainAssemblyName);
  return { simulator: exports.DynamoKv.Web.Wasm.ExperimentWorker, build: runtime.getConfig().resources.hash };
}

async function simulate(simulator, request) {
  simulator.Start(request);
  let json = null;
  while (json === null && !isCanceled) {
    json = simulator.Advance(sliceMilliseconds);
    await new Promise(resolve => setTimeout(resolve));
  }
  simulator.Stop();
  return json === null ? null : new TextEncoder().encode(json);
}

async function respond({ request, build }) {
  const loaded = await loading;
  // Without a service worker, the files come from the host, which may have been updated since the page was loaded.
  if (!loaded || loaded.build !== build) return { kind: 'unavailable' };
  try {
    return { kind: 'ended', result: await simulate(loaded.simulator, request) };
  } catch (error) {
    return { kind: 'failed', message: String(error?.message ?? error) };
  }
}

// If self.onmessage is set, the runtime can mistake this worker for one of its own threads.
self.addEventListener('message', async ({ data }) => {
  isCanceled = data.kind === 'cancel';
  if (data.kind === 'run') self.postMessage(await respond(data));
});
