// Shows the results of the manual's search below its box, and moves through them with the keyboard.
import { loadSearch } from './search.js';

let loading;

/**
 * Connects the form that ManualLayout or the Help page renders. Results open in the form's target.
 * isSubmitted is true if the reader has already pressed Enter.
 */
export function attachSearchBox(form, isSubmitted) {
  const input = form.querySelector('input');
  const status = form.querySelector('[role=status]');
  const list = form.querySelector('ol');
  const close = () => form.classList.remove('is-open');

  async function update() {
    form.classList.toggle('is-open', input.value.trim() !== '' && form.contains(document.activeElement));
    try {
      if (!loading) status.textContent = 'Loading…';
      const search = await (loading ??= loadSearch());
      const results = search(input.value);
      list.replaceChildren(...results.map(result => renderResult(result, form.target)));
      list.parentElement.scrollTop = 0;
      status.textContent = input.value.trim() === '' ? '' : describeCount(results.length);
    } catch {
      loading = undefined;
      status.textContent = 'The search could not be loaded. Check your connection, and type again.';
    }
  }

  async function openFirstResult() {
    await update();
    list.querySelector('a')?.click();
  }

  function moveFocus(event) {
    const stops = [input, ...list.querySelectorAll('a')];
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      form.classList.toggle('is-open', stops.length > 1);
      const next = stops.indexOf(document.activeElement) + (event.key === 'ArrowDown' ? 1 : -1);
      stops.at(next % stops.length).focus();
      event.preventDefault();
    } else if (event.key === 'Escape' && form.classList.contains('is-open')) {
      input.focus();
      close();
      event.preventDefault(); // Otherwise, the browser also clears the query.
    } else if (!event.ctrlKey && !event.metaKey && (event.key.length === 1 || event.key === 'Backspace')) {
      input.focus();
    }
  }

  input.addEventListener('input', update);
  input.addEventListener('focus', () => form.classList.contains('is-open') || update());
  form.addEventListener('submit', openFirstResult);
  form.addEventListener('keydown', moveFocus);
  form.addEventListener('focusout', event => form.contains(event.relatedTarget) || close());
  list.addEventListener('click', event => event.ctrlKey || event.metaKey || close()); // The result may be on this page.
  return isSubmitted ? openFirstResult() : update();
}

function describeCount(count) {
  if (count === 0) return 'No section matches. Try fewer or other words.';
  return count === 1 ? '1 section' : `The ${count} best sections`;
}

function renderResult({ address, page, heading, excerpt }, target) {
  const link = create('a', create('b', heading ?? page));
  link.href = new URL(address, import.meta.url).href;
  link.target = target;
  if (heading) link.append(' ', create('small', page));
  link.append(' ', create('span', ...excerpt.map(({ text, isMatch }) => isMatch ? create('mark', text) : text)));
  return create('li', link);
}

// Strings become text nodes, so neither the manual's examples nor a query can add markup.
function create(name, ...children) {
  const element = document.createElement(name);
  element.append(...children);
  return element;
}
