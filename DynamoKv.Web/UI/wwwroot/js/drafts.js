// Keeps the editors' unsaved text in the tab's session storage, which outlasts a reload and a server restart.
// Drafts belong to the sign-in session that the document names. A document of another session, or of none, erases them.

const prefix = 'dynamokv-draft:';
const signInKey = 'sign-in';
const unstoredDrafts = new Map(); // if storage is full or blocked, drafts last until the next reload

export function read(key, maxLength = Infinity) {
  try {
    const text = unstoredDrafts.get(key) ?? sessionStorage.getItem(prefix + key);
    return text !== null && text.length <= maxLength ? text : null;
  } catch {
    return null;
  }
}

export const contains = key => read(key) !== null;

export function write(key, text) {
  remove(key);
  try {
    sessionStorage.setItem(prefix + key, text);
  } catch {
    unstoredDrafts.set(key, text);
  }
}

export function remove(key) {
  unstoredDrafts.delete(key);
  try {
    sessionStorage.removeItem(prefix + key);
  } catch {
    // Storage is blocked, so it holds no draft.
  }
}

export function clear() {
  unstoredDrafts.clear();
  try {
    for (const key of Object.keys(sessionStorage).filter(key => key.startsWith(prefix))) sessionStorage.removeItem(key);
  } catch {
    // Storage is blocked, so it holds no draft.
  }
}

const { signIn = '' } = document.documentElement.dataset;
if ((read(signInKey) ?? '') !== signIn) {
  clear();
  if (signIn) write(signInKey, signIn);
}

// A plain field keeps a draft if it has a data-draft-key attribute. Its component restores and removes the draft.
document.addEventListener('input', ({ target }) => {
  if (target.dataset?.draftKey) write(target.dataset.draftKey, target.value);
});
