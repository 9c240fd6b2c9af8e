/** Gives the manual the colours chosen in the page (src/ui/controls/theme.ts), or else those of the system. */
{
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const contrast = matchMedia('(prefers-contrast: more)');
  const applyTheme = () => {
    let theme = null;
    try {
      theme = localStorage.getItem('flotilla/theme');
    } catch {
      // Storage is blocked, so the system's setting applies.
    }
    const { dataset } = document.documentElement;
    dataset.theme = theme === 'dark' || (theme !== 'light' && dark.matches) ? 'dark' : 'light';
    dataset.contrast = theme === 'contrast' || contrast.matches ? 'more' : 'normal';
  };
  for (const query of [dark, contrast]) query.addEventListener('change', applyTheme);
  window.addEventListener('storage', applyTheme);
  applyTheme();
}
