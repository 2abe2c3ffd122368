// Restores the scroll position after Back and Forward. The browser tries this before Blazor has rendered the page,
// when the document is still too short. A URL with an anchor is left to Blazor, which scrolls to that element.
(() => {
  const storageKey = 'dynamokv-scroll';
  const maxEntries = 50;
  const positions = new Map(load());
  let restoring = null;

  // Blazor numbers its history entries. The query is not part of the key, because pages replace it, and "#?" starts a query.
  const getEntry = () => /^#[^?]/.test(location.hash) ? null : `${history.state?._index ?? 0} ${location.pathname}`;
  const getHeight = () => document.documentElement.scrollHeight;

  function load() {
    try {
      return JSON.parse(sessionStorage.getItem(storageKey)) ?? [];
    } catch {
      return []; // storage is blocked
    }
  }

  function store() {
    try {
      sessionStorage.setItem(storageKey, JSON.stringify([...positions]));
    } catch {
      // Storage is full or blocked.
    }
  }

  function remember() {
    restoring = null;
    const entry = getEntry();
    if (entry === null) return;
    positions.delete(entry); // moves the entry to the end, so that the oldest one is dropped
    positions.set(entry, scrollY);
    if (positions.size > maxEntries) positions.delete(positions.keys().next().value);
  }

  function startRestoring() {
    const entry = getEntry();
    restoring = positions.has(entry) ? { entry } : null;
    restore();
  }

  // A page renders in several steps, so this runs whenever its size changes, until the user scrolls or acts.
  function restore() {
    if (restoring?.entry !== getEntry()) {
      restoring = null;
      return;
    }
    scrollTo({ top: positions.get(restoring.entry), behavior: 'instant' });
    restoring = { entry: restoring.entry, top: scrollY, height: getHeight() };
  }

  addEventListener('scroll', () => {
    const isCausedByRestoring = restoring?.entry === getEntry() && (scrollY === restoring.top || getHeight() !== restoring.height);
    if (!isCausedByRestoring) remember();
  });
  addEventListener('click', remember, true);
  addEventListener('keydown', event => { if (!event.altKey && !event.metaKey) remember(); }, true); // with these keys, the user may go back again
  addEventListener('popstate', startRestoring);
  addEventListener('pagehide', store);
  new ResizeObserver(restore).observe(document.body);
  if (performance.getEntriesByType('navigation')[0]?.type === 'back_forward') startRestoring(); // for example, from the manual
})();
