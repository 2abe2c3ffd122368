// Erases the lesson editor's drafts when the user signs out, and asks first if one of them is not saved.
// These drafts are in local storage, so that they outlast the tab and an expired session.

function findKeys(prefix) {
  try {
    return Object.keys(localStorage).filter(key => key.startsWith(prefix));
  } catch {
    return []; // Storage is blocked, so it holds no draft.
  }
}

document.addEventListener('submit', event => {
  const { draftPrefix, baseSuffix, question } = event.target.dataset;
  if (!draftPrefix) return;
  const isUnsaved = key => !['', localStorage.getItem(key + baseSuffix)].includes(localStorage.getItem(key));
  if (findKeys(draftPrefix).some(key => !key.endsWith(baseSuffix) && isUnsaved(key)) && !confirm(question)) {
    event.preventDefault();
    return;
  }

  // An open editor can store its draft again until the page is gone.
  const erase = () => findKeys(draftPrefix).forEach(key => localStorage.removeItem(key));
  addEventListener('pagehide', erase, { once: true });
});
