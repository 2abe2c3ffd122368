// Indents and outdents the selected lines of a text area. The browser can undo each change in one step.

const unit = '  ';
const oneLevel = /^( {1,2}|\t)/;

// Without a selection, this inserts spaces at the caret.
export function indent(textArea) {
  if (textArea.selectionStart === textArea.selectionEnd) replaceSelection(unit);
  else changeSelectedLines(textArea, line => line === '' ? line : unit + line);
}

export function outdent(textArea) {
  changeSelectedLines(textArea, line => line.replace(oneLevel, ''));
}

function changeSelectedLines(textArea, change) {
  const { value, selectionStart, selectionEnd, selectionDirection, scrollTop } = textArea;
  const [start, end] = findLines(value, selectionStart, selectionEnd);
  const lines = value.slice(start, end).split('\n');
  const changed = lines.map(change).join('\n');
  const growth = changed.length - (end - start);
  if (growth === 0) return;

  textArea.setSelectionRange(start, end);
  replaceSelection(changed);

  const firstLineGrowth = change(lines[0]).length - lines[0].length;
  const lastLineStart = start + changed.lastIndexOf('\n') + 1;
  const newStart = selectionStart === start ? start : Math.max(start, selectionStart + firstLineGrowth);
  textArea.setSelectionRange(newStart, Math.max(lastLineStart, selectionEnd + growth), selectionDirection);
  textArea.scrollTop = scrollTop;
}

// Extends a range to whole lines. A range that ends at the start of a line does not include that line.
function findLines(text, from, to) {
  const start = text.slice(0, from).lastIndexOf('\n') + 1;
  const end = text.indexOf('\n', Math.max(from, to - 1));
  return [start, end < 0 ? text.length : end];
}

// Only execCommand keeps the undo history. In Chromium, insertText takes seconds for a thousand lines, so several
// lines are inserted as escaped HTML if the browser supports that in a text area.
function replaceSelection(text) {
  const html = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  if (text.includes('\n') && document.execCommand('insertHTML', false, html)) return;
  document.execCommand(text === '' ? 'delete' : 'insertText', false, text);
}
