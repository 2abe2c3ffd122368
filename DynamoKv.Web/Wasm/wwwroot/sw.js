// Service worker that keeps the static site available offline after the first visit.
// The host may serve other pages from the same folder, so the worker answers only for the site's own addresses.
self.importScripts('./sw-files.js', './sw-pages.js');

const scope = self.registration.scope;
const cachePrefix = `dynamokv ${scope} `;
const cacheName = cachePrefix + self.assetsManifest.version;
const indexPage = 'index.html';
const resultsIndex = '_results/index.txt';
const files = self.assetsManifest.assets.filter(file => !/\.(br|gz|map)$|^sw/.test(file.url));
const filePaths = new Set(files.map(file => file.url));
const pages = new Set(['', ...self.sitePages]);
const sections = new Set(self.sitePages.map(page => page.split('/')[0]));

// The browser's HTTP cache may hold files of an older version, which would fail the integrity check.
const revalidate = { cache: 'no-cache' };

// Stores either all files of this version or none of them.
async function fillCache() {
  const cache = await caches.open(cacheName);
  await cache.addAll(files.map(file => new Request(file.url, { ...revalidate, integrity: file.hash })));
  // The next version replaces this list on the host. Without the list, the page simulates every run itself.
  await cache.add(new Request(resultsIndex, revalidate)).catch(() => {});
}

// Other code on the same origin can delete the cache at any time, so every caller must handle a miss.
function readCache(path) {
  return caches.match(path, { cacheName }).catch(() => undefined);
}

async function activate() {
  const staleCaches = (await caches.keys()).filter(key => key.startsWith(cachePrefix) && key !== cacheName);
  await Promise.all(staleCaches.map(key => caches.delete(key)));
  await self.clients.claim();
}

// A page must get all of its files from one version, so a new version waits until the site's pages are closed.
// A reload does not count as closing, so a page that is just starting asks for the new version (start.js).
async function takeOverIfOnlyPage(page) {
  const windows = await self.clients.matchAll({ includeUncontrolled: true });
  if (windows.every(other => other.id === page.id || !other.url.startsWith(scope))) await self.skipWaiting();
}

async function serveFile(path, request) {
  return await readCache(path) ?? fetch(request, revalidate);
}

// The results of experiments are cached only once a page has asked for them, which keeps the first visit small.
async function serveResult(path, event) {
  const cached = await readCache(path);
  if (cached) return cached;

  const response = await fetch(event.request);
  if (!response.ok) return response;

  const copy = response.clone();
  event.waitUntil(caches.open(cacheName).then(cache => cache.put(path, copy)).catch(() => {}));
  return response;
}

async function serveApp(event) {
  let response = await readCache(indexPage);
  if (!response) {
    // Refilling fails if the host has a newer version. That version's worker then fills its own cache.
    event.waitUntil(fillCache().catch(() => {}));
    response = await fetch(indexPage, revalidate);
    if (!response.ok) return response;
  }

  // The relative <base> in index.html is correct only in the root folder.
  const text = (await response.text()).replace('<base href="./" />', () => `<base href="${scope}" />`);
  return new Response(text, { headers: { 'Content-Type': 'text/html; charset=utf-8' } });
}

// An address such as keys/cart or lab/week-1.html can belong to the app or to the host. The host takes precedence.
async function serveHostPageOrApp(event) {
  const response = await fetch(event.request).catch(() => undefined);
  return response && response.status < 400 && !await isAppPage(response) ? response : serveApp(event);
}

// Some hosts answer every unknown address with the site's index.html, whose <base> is wrong at that address.
async function isAppPage(response) {
  return response.headers.get('Content-Type')?.startsWith('text/html')
    && (await response.clone().text()).includes('<script src="js/static/start.js">');
}

self.addEventListener('install', event => event.waitUntil(fillCache()));
self.addEventListener('message', event => {
  if (event.data === 'take-over') event.waitUntil(takeOverIfOnlyPage(event.source));
});
self.addEventListener('activate', event => event.waitUntil(activate()));
self.addEventListener('fetch', event => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;

  const path = request.url.slice(scope.length).split(/[?#]/)[0];
  if (request.mode !== 'navigate') {
    if (filePaths.has(path)) event.respondWith(serveFile(path, request));
    else if (path.startsWith('_results/')) event.respondWith(serveResult(path, event));
  } else if (pages.has(path.replace(/(^|\/)(index\.html)?$/, ''))) {
    event.respondWith(serveApp(event));
  } else if (sections.has(path.split('/')[0])) {
    event.respondWith(serveHostPageOrApp(event));
  }
});
