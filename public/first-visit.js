/** The picture that the page comes with is that of the opening run: shown where nothing else was asked for, and nothing is remembered. */
try {
  if (location.search + location.hash === '' && localStorage.length === 0) document.documentElement.dataset.firstVisit = '';
} catch {
  // Nothing can be remembered here; the picture is drawn a little later.
}

// A link needs these files, which the first script would otherwise request only after it has run.
if (location.hash !== '' && document.currentScript?.dataset.links) {
  const { links, presets, fonts } = document.currentScript.dataset;
  const preload = (file, kind) =>
    document.head.appendChild(Object.assign(document.createElement('link'), { ...kind, crossOrigin: '', href: `./assets/${file}` }));
  const preset = presets.split(' ').filter((file) => `#${file.replace(/-\w+\.js$/, '')}` === location.hash.split('?')[0]);
  const scripts = [...links.split(' '), ...preset];
  const [first] = scripts.map((file) => preload(file, { rel: 'modulepreload' }));
  // Fonts would take bandwidth from the scripts, and can arrive while those run.
  document.documentElement.dataset.preloadsFonts = '';
  first.addEventListener('load', () => {
    for (const file of fonts.split(' ')) preload(file, { rel: 'preload', as: 'font' });
  });
}
