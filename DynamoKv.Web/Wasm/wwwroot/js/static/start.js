// Normalizes the URL, switches to a downloaded update, and reports browser or host problems at startup. Uses ES5 syntax because old browsers must run this file too.
(function () {
  var base = document.baseURI;
  document.querySelector('base').href = base; // make the base absolute so that navigation does not change it
  var basePath = new URL(base).pathname;
  var path = location.pathname.replace(/index\.html$/, '');
  if (path.length > basePath.length) path = path.replace(/\/$/, ''); // hosts append a slash to directory URLs
  if (path !== location.pathname) history.replaceState(null, '', path + location.search + location.hash);

  function showError(title, detail) {
    function render() {
      var heading = document.getElementById('loading');
      if (!heading) return; // the app has already started
      heading.textContent = title;
      document.getElementById('loading-detail').textContent = detail;
    }
    if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', render);
    else render();
  }

  var isUnsupported = typeof WebAssembly !== 'object' || typeof BigInt64Array === 'undefined' || !('replaceAll' in String.prototype) || !('fetch' in window);
  if (isUnsupported) {
    showError('This browser is too old to run the simulation.', 'Use Chrome 111, Edge 111, Firefox 121, Safari 16.4 or later.');
    return;
  }

  if (location.protocol === 'file:') {
    showError('This site cannot run directly from a local file.', 'Upload the folder to a web host, or serve it locally by running this command in the folder: python3 -m http.server');
    return;
  }

  // The new version's service worker takes over only if no other page is open (sw.js). This page then starts again.
  function switchToUpdate(workers) {
    if (!workers || !workers.controller || workers.controller.scriptURL !== base + 'sw.js') return;
    workers.addEventListener('controllerchange', function () { location.reload(); });
    workers.ready.then(function (registration) {
      if (registration.waiting) registration.waiting.postMessage('take-over');
    });
  }
  try {
    switchToUpdate(navigator.serviceWorker);
  } catch (error) {
    // Some frames deny access to service workers.
  }

  // Startup fails if a file is missing or the host serves a script with the wrong content type.
  function onFailure(event) {
    var script = event.target && event.target.src;
    var reason = event.reason ? String(event.reason.message || event.reason) : event.message || script || '';
    showError('The application could not be loaded.', 'Reload the page. If the problem persists, files are missing from the web host. Upload the entire site folder again. (' + reason + ')');
    if (!script) return;
    fetch(script).then(function (response) {
      var type = response.headers.get('Content-Type') || 'nothing';
      if (response.ok && !/javascript/.test(type)) showError('The web host serves scripts as ' + type + '.', 'Configure it to serve .js files as text/javascript, or browsers will not run them.');
    });
  }
  window.addEventListener('unhandledrejection', onFailure);
  window.addEventListener('error', onFailure, true);
})();
