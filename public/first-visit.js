/** The picture that the page comes with is that of the opening run: shown where nothing else was asked for, and nothing is remembered. */
try {
  if (location.search + location.hash === '' && localStorage.length === 0) document.documentElement.dataset.firstVisit = '';
} catch {
  // Nothing can be remembered here; the picture is drawn a little later.
}

// A link cannot be opened without this file, which the first script would otherwise request only after it has run.
if (location.hash !== '' && document.currentScript?.dataset.links) {
  const href = document.currentScript.dataset.links;
  document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', crossOrigin: '', href }));
}
