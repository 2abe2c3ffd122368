// Applies the theme that the user chose in Help, shows the current page in the sidebar, and offers the search.
// The manual can also be read without this script.
(() => {
  const root = document.documentElement;
  const systemDark = matchMedia('(prefers-color-scheme: dark)');
  const searchBoxAddress = new URL('search-box.js', document.currentScript.src).href;

  // The application writes these settings (settings.js and ViewSettings.cs).
  function readSettings() {
    try {
      return JSON.parse(localStorage.getItem('dynamokv-settings')) ?? {};
    } catch {
      return {}; // the browser may block storage
    }
  }

  function applyTheme() {
    const { theme, is_projector: isProjector } = readSettings();
    const isDark = !isProjector && (theme === 'dark' || (theme !== 'light' && systemDark.matches));
    root.className = isDark ? 'is-dark' : 'is-light';
    for (const source of document.querySelectorAll('source[data-dark], source[media*="dark"]')) {
      source.dataset.dark = '';
      source.media = isDark ? 'all' : 'not all';
    }
  }

  function revealCurrentPage() {
    const sidebar = document.querySelector('.manual-sidebar');
    const link = sidebar.querySelector('[aria-current]');
    if (link && link.offsetTop + link.offsetHeight > sidebar.clientHeight) sidebar.scrollTop = link.offsetTop - sidebar.clientHeight / 2;
  }

  // The search's scripts and index are downloaded only when the reader first enters the box.
  function offerSearch() {
    const form = document.querySelector('.manual-search');
    const input = form.querySelector('input');
    let isSubmitted = false;
    form.hidden = false;
    form.querySelector('kbd').textContent = /Mac|iPad/.test(navigator.userAgent) ? '⌘ K' : 'Ctrl K';
    form.addEventListener('submit', event => {
      event.preventDefault();
      isSubmitted = true;
    });
    input.addEventListener('focus', async () => {
      try {
        (await import(searchBoxAddress)).attachSearchBox(form, isSubmitted);
      } catch {
        form.querySelector('[role=status]').textContent = 'The search could not be loaded. Reload the page to try again.';
        form.classList.add('is-open');
      }
    }, { once: true });
    addEventListener('keydown', event => {
      if (event.key === 'k' && (event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        input.focus();
        input.select();
      }
    });
  }

  applyTheme(); // before the first paint
  addEventListener('DOMContentLoaded', () => {
    applyTheme();
    revealCurrentPage();
    offerSearch();
  });
  addEventListener('storage', applyTheme);
  systemDark.addEventListener('change', applyTheme);
})();
