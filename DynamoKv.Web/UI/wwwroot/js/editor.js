// A text editor with line numbers. Changes are sent after a pause in typing, so keystrokes never wait for the server.

import * as drafts from './drafts.js';
import { indent, outdent } from './indent.js';

const debounceDelay = 250; // milliseconds
const caretDelay = 120; // milliseconds
const reconnectEvent = 'components-reconnect-state-changed';

export function start(textArea, gutter, receiver, maxLength, reportsCaret) {
  let timer = 0;
  let caretTimer = 0;
  let reportedLine = 0;
  let tabMovesFocus = false; // after Escape, Tab moves the focus instead of indenting
  let markedLines = new Set();
  let draftKey = null;
  let savedText = '';
  let wasEdited = false; // unlike a draft, this outlasts an undo to the saved text

  const storeDraft = () => {
    if (textArea.value === savedText) drafts.remove(draftKey);
    else drafts.write(draftKey, textArea.value);
  };

  const setSaved = (key, text) => {
    if (draftKey !== null) drafts.remove(draftKey);
    draftKey = key;
    savedText = text.replace(/\r\n?/g, '\n'); // as a text area normalizes its value
    storeDraft();
  };

  const renderLineNumbers = () => {
    const count = textArea.value.split('\n').length;
    gutter.replaceChildren(...Array.from({ length: count }, (_, index) => {
      const line = document.createElement(markedLines.has(index + 1) ? 'b' : 'span');
      line.textContent = (markedLines.has(index + 1) ? '! ' : '') + (index + 1) + '\n';
      return line;
    }));
    gutter.scrollTop = textArea.scrollTop;
  };

  const placeKey = () => `${draftKey}:place`;

  // A line number means nothing until the server has the text that it refers to.
  const sendCaret = () => {
    const line = textArea.value.slice(0, textArea.selectionStart).split('\n').length;
    if (!reportsCaret || timer !== 0 || line === reportedLine) return;
    reportedLine = line;
    receiver.invokeMethodAsync('OnCaretAsync', line);
  };

  const onSelection = () => {
    if (document.activeElement !== textArea) return;
    clearTimeout(caretTimer);
    caretTimer = setTimeout(sendCaret, caretDelay);
  };

  const restorePlace = () => {
    const place = drafts.read(placeKey());
    if (place === null) return;
    drafts.remove(placeKey());
    const [offset, scrollTop] = place.split(' ').map(Number);
    textArea.focus();
    textArea.setSelectionRange(offset, offset);
    textArea.scrollTop = scrollTop;
    sendCaret();
  };

  const sendText = () => {
    clearTimeout(timer);
    timer = 0;
    const text = textArea.value;
    if (text.length <= maxLength) {
      receiver.invokeMethodAsync('OnTextAsync', text);
    } else {
      receiver.invokeMethodAsync('OnTooLongAsync', text.length, text.slice(0, maxLength).split('\n').length);
    }
    sendCaret();
  };

  const setText = text => {
    clearTimeout(timer);
    timer = 0;
    textArea.value = text;
    if (reportsCaret) textArea.setSelectionRange(0, 0);
    reportedLine = 0;
    wasEdited = false;
    renderLineNumbers();
  };

  const onInput = () => {
    wasEdited = true;
    storeDraft();
    renderLineNumbers();
    clearTimeout(timer);
    timer = setTimeout(sendText, debounceDelay);
  };

  const onBlur = () => { if (timer !== 0) sendText(); };

  // The server has missed any text that was sent while the connection was down.
  const onReconnect = event => {
    if (event.detail.state === 'hide' && (wasEdited || drafts.contains(draftKey))) sendText();
  };

  const onScroll = () => { gutter.scrollTop = textArea.scrollTop; };

  const onKey = event => {
    if (event.key === 'Tab' && !tabMovesFocus && !textArea.readOnly) {
      event.preventDefault();
      if (event.shiftKey) outdent(textArea);
      else indent(textArea);
    }
    if (event.key !== 'Shift') tabMovesFocus = event.key === 'Escape';
  };

  textArea.addEventListener('input', onInput);
  textArea.addEventListener('blur', onBlur);
  textArea.addEventListener('scroll', onScroll);
  textArea.addEventListener('keydown', onKey);
  document.addEventListener('selectionchange', onSelection);
  document.addEventListener(reconnectEvent, onReconnect, true);
  return {
    open: (text, key, saved) => {
      // Unsaved text from the server, such as an imported file, replaces a draft that the server could have received.
      const draft = drafts.read(key);
      const restoresDraft = draft !== null && (text === saved || draft.length > maxLength);
      setText(restoresDraft ? draft : text);
      setSaved(key, saved);
      textArea.readOnly = false;
      restorePlace();
      if (restoresDraft) sendText();
    },
    show: (text, key, saved) => {
      setText(text);
      setSaved(key, saved);
    },
    setSaved,
    rememberPlace: () => drafts.write(placeKey(), `${textArea.selectionStart} ${textArea.scrollTop}`),
    save: (name, comment) => save(name, addComment(comment, textArea.value)),
    mark: lines => {
      markedLines = new Set(lines);
      renderLineNumbers();
    },
    goTo: (line, column) => {
      const lines = textArea.value.split('\n');
      const lineOffset = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
      textArea.focus();
      textArea.setSelectionRange(lineOffset + column - 1, lineOffset + (lines[line - 1] ?? '').length);
      textArea.scrollTop = (line - 4) * parseFloat(getComputedStyle(textArea).lineHeight);
    },
    stop: () => {
      clearTimeout(timer);
      clearTimeout(caretTimer);
      document.removeEventListener('selectionchange', onSelection);
      document.removeEventListener(reconnectEvent, onReconnect, true);
      textArea.removeEventListener('input', onInput);
      textArea.removeEventListener('blur', onBlur);
      textArea.removeEventListener('scroll', onScroll);
      textArea.removeEventListener('keydown', onKey);
    },
  };
}

// JSON has no comments.
function addComment(comment, text) {
  return text.includes(comment) || text.trimStart().startsWith('{') ? text : `${comment}\n${text.replace(/^\uFEFF/, '')}`;
}

function save(name, text) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/yaml' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1000);
}
