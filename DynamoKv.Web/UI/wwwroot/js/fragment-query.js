// The static site keeps a page's query in the fragment, as "path#?query", because some hosts drop or limit queries (address.js).
// Blazor reads only real queries, so this script moves the query back first. It must be loaded before Blazor, on a server too.
(() => {
  const hasFragmentQuery = () => location.hash.startsWith('#?');

  function restoreQuery() {
    if (!hasFragmentQuery()) return;
    // Mail programs and learning platforms may add a query of their own.
    const prefix = location.search === '' ? '?' : `${location.search}&`;
    history.replaceState(history.state, '', location.origin + location.pathname + prefix + location.hash.slice(2));
  }

  restoreQuery();
  addEventListener('popstate', event => {
    // The app's own history entries have a state. A pasted link that differs only in its fragment has none, and the
    // browser does not load the page for it. The linked run is created only at startup.
    if (event.state === null && hasFragmentQuery()) {
      event.stopImmediatePropagation();
      location.reload();
    } else {
      restoreQuery();
    }
  });
})();
