/** The address that shared links get when the page itself runs at one that only this computer can open. */
import { currentUrl } from './address.ts';
import { PLAIN_TEXT, preference } from './storage.ts';

const KEY = 'flotilla/student-address';

/** As the user typed it. */
export const studentAddress = preference(KEY, PLAIN_TEXT, '');

export function isLocalAddress({ hostname }: URL): boolean {
  return /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname);
}

/** Returns the folder of a published page, or undefined unless the text is a web address that other computers can open. */
export function publishedFolder(text: string): URL | undefined {
  if (!/^https?:\/\//i.test(text.trim()) || !URL.canParse(text.trim())) return undefined;
  const { origin, pathname } = new URL(text.trim());
  const folder = new URL(`${origin}${pathname.replace(/\/(?:[^/]*\.html?)?$/, '')}/`);
  return isLocalAddress(folder) ? undefined : folder;
}

/** Moves a link of this page to the address for students, if the page is local and there is one. */
export function linkForStudents(link: string, typed: string = studentAddress.get(), page: URL = currentUrl()): string {
  const [from, to] = [new URL('.', page).href, publishedFolder(typed)];
  return to !== undefined && isLocalAddress(page) && link.startsWith(from) ? to.href + link.slice(from.length) : link;
}
