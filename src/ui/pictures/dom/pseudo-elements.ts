/** Scripts cannot measure `::before` and `::after`, so real elements with the same computed style replace them during a conversion. */
import styles from './pseudo-elements.module.css';

/** Runs `measure` with the pseudo-elements under `root` replaced, and restores the page before the browser paints again. */
export function withPseudoElements<Result>(root: HTMLElement, measure: () => Result): Result {
  const hosts = [...root.querySelectorAll('*')].filter((element) => element instanceof HTMLElement);
  const replacements = hosts
    .map((host) => ({ host, before: standIn(host, '::before'), after: standIn(host, '::after') }))
    .filter(({ before, after }) => before !== undefined || after !== undefined);
  const replaced = styles.replaced as string;
  for (const { host, before, after } of replacements) {
    host.classList.add(replaced);
    if (before !== undefined) host.prepend(before);
    if (after !== undefined) host.append(after);
  }
  try {
    return measure();
  } finally {
    for (const { host, before, after } of replacements) {
      host.classList.remove(replaced);
      before?.remove();
      after?.remove();
    }
  }
}

function standIn(host: HTMLElement, pseudo: '::before' | '::after'): HTMLElement | undefined {
  const style = getComputedStyle(host, pseudo);
  if (style.content === 'none' || style.content === 'normal') return undefined;
  const element = document.createElement('pseudo-element');
  for (const property of style) {
    if (!/^(--|content$|animation|transition)/.test(property)) element.style.setProperty(property, style.getPropertyValue(property));
  }
  // The text after a slash is the alternative text for screen readers.
  const tokens: readonly string[] = style.content.match(/"(?:[^"\\]|\\.)*"|\//g) ?? [];
  const strings = tokens.includes('/') ? tokens.slice(0, tokens.indexOf('/')) : tokens;
  element.textContent = strings.map((string) => unescaped(string.slice(1, -1))).join('');
  return element;
}

function unescaped(string: string): string {
  return string.replaceAll(/\\(?:([\da-f]{1,6}) ?|(.))/g, (_, code: string | undefined, character: string) =>
    code === undefined ? character : String.fromCodePoint(Number.parseInt(code, 16)),
  );
}
