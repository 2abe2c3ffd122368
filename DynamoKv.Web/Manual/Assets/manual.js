// Applies the theme that the user chose in Help, and shows the current page in the sidebar. The manual also works without this script.
(() => {
  const root = document.documentElement;
  const systemDark = matchMedia('(prefers-color-scheme: dark)');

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

  applyTheme(); // before the first paint
  addEventListener('DOMContentLoaded', () => {
    applyTheme();
    revealCurrentPage();
  });
  addEventListener('storage', applyTheme);
  systemDark.addEventListener('change', applyTheme);
})();
