/** Finds the link in a text file: one saved by Share, a Windows `.url` shortcut, a macOS `.webloc`, or a saved message. */

const FRAGMENT = /#[\w-][\w/?&=:;.,~%+!*'()-]*/;
const URL_START = /\b(?:https?|file):\/\/[^\s#]{0,2000}#/;

/** Returns the fragment, or undefined if there is none. The session checks and repairs it like any link. */
export function linkInText(text: string): string | undefined {
  if (text.includes('\0')) return undefined;
  // A `#` in the text before the URL is not the link.
  return FRAGMENT.exec(text.slice(URL_START.exec(text)?.index ?? 0))?.[0];
}
