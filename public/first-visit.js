/** The picture that the page comes with is that of the opening run: shown where nothing else was asked for, and nothing is remembered. */
try {
  if (location.search + location.hash === '' && localStorage.length === 0) document.documentElement.dataset.firstVisit = '';
} catch {
  // Nothing can be remembered here; the picture is drawn a little later.
}

// The frame that index.html paints has the theme that src/ui/controls/theme.ts will choose, and a header only if the page will have one.
{
  const { dataset } = document.documentElement;
  const matches = (query) => matchMedia(query).matches;
  const isEmbed = /[?&;]embed\b/.test(location.search);
  let theme = null;
  try {
    if (!isEmbed) theme = localStorage.getItem('flotilla/theme');
  } catch {
    // Without storage, the system's theme applies.
  }
  if (matches('(forced-colors: active)')) theme = 'contrast';
  dataset.theme = theme === 'dark' || (theme !== 'light' && matches('(prefers-color-scheme: dark)')) ? 'dark' : 'light';
  dataset.contrast = theme === 'contrast' || matches('(prefers-contrast: more)') ? 'more' : 'normal';
  const isPresented = /[?&;](speaker|card)\b/.test(location.search) || /screen(=|%3D)present\b/i.test(location.hash);
  if (isEmbed || isPresented) dataset.noHeader = '';
}

// A link needs these files, which the first script would otherwise request only after it has run.
if (location.hash !== '' && document.currentScript?.dataset.links) {
  const { links, packed, reader, presets } = document.currentScript.dataset;
  const preloadScript = (file) =>
    document.head.appendChild(
      Object.assign(document.createElement('link'), { rel: 'modulepreload', crossOrigin: '', href: `./assets/${file}` }),
    );
  const preset = presets.split(' ').filter((file) => `#${file.replace(/-\w+\.js$/, '')}` === location.hash.split('?')[0]);
  // These patterns follow `needsOfLink`. A link that they miss still opens, one round trip later.
  const isPacked = /^#(v\d+|kept)\/|[?&;]beats=/.test(location.hash);
  const needsReader = /^#lesson\/|[?&;](seed|lesson)=/.test(location.hash);
  const codec = needsReader ? reader : isPacked ? packed : links;
  for (const file of [...codec.split(' '), ...preset]) preloadScript(file);
}
