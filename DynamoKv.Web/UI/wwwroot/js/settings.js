// Stores the user's settings in the browser and exposes them to styles and scripts as data attributes on the root element.

const storageKey = 'dynamokv-settings';

export function read() {
  try {
    return localStorage.getItem(storageKey);
  } catch {
    return null; // the browser may block storage
  }
}

export function keep(text) {
  try {
    localStorage.setItem(storageKey, text);
  } catch {
    // Storage is unavailable, so the settings last only while this page is open.
  }
}

// Reads a value that an individual page stored under its own key.
export function readKept(key) {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

// Returns false if storage is full or blocked.
export function keepAs(key, text) {
  try {
    localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

export function apply(reduceMotion, hasLetterKeys, isProjector, helpKey) {
  const rootData = document.documentElement.dataset;
  rootData.motion = reduceMotion ? 'off' : 'system';
  rootData.letters = hasLetterKeys ? 'on' : 'off';
  rootData.help = helpKey;
  rootData.type = isProjector ? 'projector' : 'usual';
}

// Handles the help shortcut on pages that have no shortcut handler. Run pages handle all their shortcuts themselves.
export function hearHelp(receiver) {
  const onKey = event => {
    const rootData = document.documentElement.dataset;
    if (event.key === 'Escape' && rootData.keys !== 'heard') receiver.invokeMethodAsync('HideHelp'); // regardless of focus
    const shouldIgnore = rootData.keys === 'heard' || rootData.letters === 'off' || event.ctrlKey || event.altKey || event.metaKey;
    if (event.key.toLowerCase() !== rootData.help || shouldIgnore || event.target?.closest?.('input, select, textarea, [contenteditable], [role="combobox"], [role="dialog"]')) return;
    event.preventDefault();
    receiver.invokeMethodAsync('ShowHelp');
  };
  document.addEventListener('keydown', onKey);
  return { stop: () => document.removeEventListener('keydown', onKey) };
}
