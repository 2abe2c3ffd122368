// What has to be right before the program is loaded: the address, the browser and the host. Old browsers read this file too, so it is written in old words.
(function () {
  var base = document.baseURI;
  document.querySelector('base').href = base; // from here on it stays, whatever the address says
  var folder = new URL(base).pathname;
  var path = location.pathname.replace(/index\.html$/, '');
  if (path.length > folder.length) path = path.replace(/\/$/, ''); // hosts add it to the name of a folder
  if (path !== location.pathname) history.replaceState(null, '', path + location.search + location.hash);

  function say(title, detail) {
    function put() {
      var line = document.getElementById('loading');
      if (!line) return; // the app is there
      line.textContent = title;
      document.getElementById('loading-detail').textContent = detail;
    }
    if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', put);
    else put();
  }

  var isOld = typeof WebAssembly !== 'object' || typeof BigInt64Array === 'undefined' || !('replaceAll' in String.prototype) || !('fetch' in window);
  if (isOld) {
    say('This browser is too old to run the simulation.', 'Use Chrome 95, Edge 95, Firefox 100, Safari 16.4 or later.');
    return;
  }

  if (location.protocol === 'file:') {
    say('This site cannot run directly from a local file.', 'Upload the folder to a web host, or serve it locally by running this command in the folder: python3 -m http.server');
    return;
  }

  // A file that is missing, or a script that the host calls something else, ends the start.
  function onFailure(event) {
    var script = event.target && event.target.src;
    var reason = event.reason ? String(event.reason.message || event.reason) : event.message || script || '';
    say('The application could not be loaded.', 'Reload the page. If the problem persists, files are missing from the web host. Upload the entire site folder again. (' + reason + ')');
    if (!script) return;
    fetch(script).then(function (answer) {
      var type = answer.headers.get('Content-Type') || 'nothing';
      if (answer.ok && !/javascript/.test(type)) say('The web host serves scripts as ' + type + '.', 'Configure it to serve .js files as text/javascript, or browsers will not run them.');
    });
  }
  window.addEventListener('unhandledrejection', onFailure);
  window.addEventListener('error', onFailure, true);
})();
