// What the tab remembers of its runs, and what the address says of the one on show.

import { withRecipe } from '../address.js';

const name = 'dynamokv-runs';

export function read() {
  try {
    return sessionStorage.getItem(name);
  } catch {
    return null; // a browser may refuse to keep anything: then the address has to do
  }
}

// With it the page opens without a network, and every address of the app leads to it. It begins when the app is there: both at once take longer.
export function keepPage() {
  const folder = document.baseURI;
  const isNone = () => { /* hosts without https, and some frames, do not allow it: then it needs the network each time */ };
  try {
    navigator.serviceWorker?.register(`${folder}sw.js`, { scope: folder }).catch(isNone);
  } catch {
    isNone();
  }
}

// The file of a scenario or of a lesson may be dropped anywhere. Fields take their own.
export function hearDrops(receiver, most) {
  const isFile = event => event.dataTransfer?.types.includes('Files') && !event.target.closest?.('input');
  document.addEventListener('dragover', event => { if (isFile(event)) event.preventDefault(); });
  document.addEventListener('drop', async event => {
    if (!isFile(event)) return;
    event.preventDefault();
    const file = event.dataTransfer.files[0];
    receiver.invokeMethodAsync('OpenAsync', file.size, file.size <= most ? await file.text() : '');
  });
}

// The pages link to files that a server makes of its runs.
export function hearDownloads(receiver) {
  document.addEventListener('click', event => {
    const asked = /api\/v1\/runs\/([^/]+)\/export\/(\w+)$/.exec(event.target.closest?.('a[download]')?.href ?? '');
    if (asked === null) return;
    event.preventDefault();
    receiver.invokeMethodAsync('SaveAsync', decodeURIComponent(asked[1]), asked[2]);
  }, true);
}

export function save(file, type, bytes) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([bytes], { type }));
  link.download = file;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

export function keep(text, address, parameters) {
  if (text !== null) {
    try {
      sessionStorage.setItem(name, text);
    } catch {
      // too much, or not allowed
    }
  }
  if (location.href.split('#')[0] !== withRecipe(address, parameters)) show(address, parameters);
}

// Blazor keeps its own account of the history in its state: it stays as it is.
function show(address, parameters) {
  if (new URL(address).pathname === location.pathname) history.replaceState(history.state, '', withRecipe(address, parameters) + location.hash);
}
