// Saves the tab's runs in session storage and keeps the URL in sync with the current run. Also handles offline use, file drops and downloads.

import { toSharedLink, withRecipe } from '../address.js';

const storageKey = 'dynamokv-runs';

export function read() {
  try {
    return sessionStorage.getItem(storageKey);
  } catch {
    return null; // the browser may block storage, in which case the run is restored from the URL
  }
}

// Registers the service worker, which serves every app URL offline.
// Called after the app has started, because loading both at once is slower.
export function keepPage() {
  const baseUrl = document.baseURI;
  const ignoreFailure = () => { /* Service workers are unavailable without HTTPS and in some frames. The site then needs the network. */ };
  try {
    // By default, the worker would import an outdated file list from the browser's HTTP cache.
    navigator.serviceWorker?.register(`${baseUrl}sw.js`, { scope: baseUrl, updateViaCache: 'none' }).catch(ignoreFailure);
  } catch {
    ignoreFailure();
  }
}

// Opens a scenario or lesson file that is dropped anywhere on the page. Input elements handle their own drops.
export function hearDrops(receiver, maxBytes) {
  const isFileDrop = event => event.dataTransfer?.types.includes('Files') && !event.target.closest?.('input');
  document.addEventListener('dragover', event => { if (isFileDrop(event)) event.preventDefault(); });
  document.addEventListener('drop', async event => {
    if (!isFileDrop(event)) return;
    event.preventDefault();
    const file = event.dataTransfer.files[0];
    const bytes = new Uint8Array(file.size <= maxBytes ? await file.arrayBuffer() : 0);
    receiver.invokeMethodAsync('OpenAsync', file.name, file.size, bytes);
  });
}

// Intercepts links to the server's export endpoints, because the static site must generate those files in the browser.
export function hearDownloads(receiver) {
  document.addEventListener('click', event => {
    const match = /api\/v1\/runs\/([^/]+)\/export\/(\w+)$/.exec(event.target.closest?.('a[download]')?.href ?? '');
    if (match === null) return;
    event.preventDefault();
    receiver.invokeMethodAsync('SaveAsync', decodeURIComponent(match[1]), match[2]);
  }, true);
}

export function save(fileName, type, bytes) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([bytes], { type }));
  link.download = fileName;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

// The parameters are the recipe of the displayed run, or null if the page shows no run.
export function keep(text, address, parameters) {
  if (text !== null) {
    try {
      sessionStorage.setItem(storageKey, text);
    } catch {
      // Storage is full or blocked.
    }
  }
  showSharedLink(address, parameters);
}

// Users also share what the address bar shows. Blazor does not notice this change, and keeps its own address.
function showSharedLink(address, parameters) {
  const isOpeningPastedLink = history.state === null && location.hash.startsWith('#?'); // see fragment-query.js
  if (isOpeningPastedLink || new URL(address).pathname !== location.pathname) return;

  const anchor = location.hash.replace(/^#\?[^#]*/, '');
  const link = toSharedLink((parameters === null ? address.split('#')[0] : withRecipe(address, parameters)) + anchor);
  // Blazor uses history.state to track navigation.
  if (link !== location.href) history.replaceState(history.state ?? {}, '', link);
}
