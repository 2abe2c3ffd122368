// Keeps a page up to date while the browser translates it.
//
// Chrome's translator replaces text nodes with <font> elements. Blazor still refers to the original nodes, so its
// updates would be invisible, and removing such a node would throw. This script moves each original into a document
// fragment, where Blazor can edit it. After an edit, the originals return to the page, to be translated again.

const translations = new WeakMap(); // by parent element
const isFont = node => node.nodeName === 'FONT';
const isByTranslator = record => [...record.addedNodes, ...record.removedNodes].some(isFont);

// The translated children of one element.
class Translation {
  #originals = new Map(); // each replaced node's fragment, and the comment that marks its position in the page
  #replacements = new Set();
  #editObserver = new MutationObserver(() => this.#restore());
  #parent;

  constructor(parent) {
    this.#parent = parent;
  }

  track(formerChildren) {
    for (const node of this.#parent.childNodes) {
      if (!formerChildren.includes(node) && !this.#originals.has(node)) this.#replacements.add(node);
    }

    let previous = null;
    for (const node of formerChildren) {
      if (node.parentNode === this.#parent) previous = node;
      else if (!node.isConnected && !this.#replacements.has(node)) previous = this.#keepOriginal(node, previous);
    }
  }

  #keepOriginal(node, previous) {
    const [fragment, marker] = [new DocumentFragment(), new Comment()];
    fragment.append(node);
    this.#parent.insertBefore(marker, previous ? previous.nextSibling : this.#parent.firstChild);
    this.#originals.set(node, { fragment, marker });
    this.#editObserver.observe(fragment, { childList: true, characterData: true, subtree: true });
    return marker;
  }

  // Restores all children together, because a translation can move words from one text node to another.
  #restore() {
    this.#editObserver.disconnect();
    trackTranslations(pageObserver.takeRecords());
    translations.delete(this.#parent);
    for (const node of this.#replacements) node.remove();
    for (const { fragment, marker } of this.#originals.values()) marker.replaceWith(fragment);
    pageObserver.takeRecords(); // these changes are not the translator's
  }
}

// Undoes the recorded changes on a copy of the list of children.
function getFormerChildren(parent, records) {
  let children = [...parent.childNodes];
  for (const record of records.filter(one => one.target === parent).reverse()) {
    const added = new Set(record.addedNodes);
    children = children.filter(node => !added.has(node));
    children.splice(children.indexOf(record.previousSibling) + 1, 0, ...record.removedNodes);
  }
  return children;
}

function trackTranslations(records) {
  for (const parent of new Set(records.filter(isByTranslator).map(record => record.target))) {
    if (isFont(parent)) continue;
    if (!translations.has(parent)) translations.set(parent, new Translation(parent));
    translations.get(parent).track(getFormerChildren(parent, records));
  }
}

const pageObserver = new MutationObserver(trackTranslations);
pageObserver.observe(document.body, { childList: true, subtree: true });
