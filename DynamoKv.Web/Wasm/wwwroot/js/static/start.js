// Normalizes the URL, switches to a downloaded update, and starts the app or reports why it cannot start. Uses ES5 syntax because old browsers must run this file too.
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
      document.querySelector('.loading-bar').hidden = true;
    }
    if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', render);
    else render();
  }

  // Exception handling with exnref is the newest browser feature that the runtime needs.
  function supportsExnref() {
    return WebAssembly.validate(new Uint8Array([
      0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0, // a module
      1, 4, 1, 0x60, 0, 0, 3, 2, 1, 0, // with one function,
      10, 10, 1, 8, 1, 1, 0x69, // which has a local of type exnref
      0x1f, 0x40, 0, 0x0b, 0x0b // and an empty try_table
    ]));
  }

  var serverAdvice = ' If that is not possible, ask your teacher for a link to a DynamoKv server.';
  if (typeof WebAssembly !== 'object') {
    showError('WebAssembly is turned off in this browser.', 'The simulation needs it. Allow WebAssembly for this site, or use another browser.' + serverAdvice);
    return;
  }

  if (!supportsExnref()) {
    var versions = 'The simulation needs at least Chrome 137, Edge 137, Firefox 131 or Safari 18.4.';
    showError('This browser is too old to run the simulation.', versions + ' Update your browser, or use another one. On an iPhone or iPad, update the system to 18.4 or later.' + serverAdvice);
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

  // Starting here, instead of automatically, spares an unsupported browser the download of the runtime.
  document.addEventListener('DOMContentLoaded', function () {
    if (window.Blazor) window.Blazor.start(); // onFailure has already reported a missing script
  });
})();
