/** The title of a shared run. It is a parameter of the link, and no part of the run. */
import { plainOf } from '../plain-text.ts';
import { decoded, MAX_ENCODINGS } from './repair.ts';

/** In UTF-16 units. */
export const RUN_TITLE_LENGTH = 80;

/** Returns the title on one line, without invisible characters, and within the limit. */
export function runTitleOf(text: string): string {
  return plainOf(text.slice(0, RUN_TITLE_LENGTH), ' ').trim();
}

/** Chat programs end a link at some of the punctuation that `encodeURIComponent` leaves as it is. */
export function writeTitle(title: string = ''): readonly string[] {
  const encoded = encodeURIComponent(runTitleOf(title)).replace(
    /[!'()*.~]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return encoded === '' ? [] : [`title=${encoded}`];
}

/**
 * `written` has been decoded once. A program that passes a link on may have encoded it again, but a user can also type "%20" into a title.
 * So a title is decoded further only while it is longer than Flotilla could have written it.
 */
export function readTitle(written: string | null): { readonly title?: string; readonly leftOut?: boolean } {
  if (written === null) return {};
  let title = written;
  for (let count = 1; count < MAX_ENCODINGS && title.length > RUN_TITLE_LENGTH; count += 1) title = decoded(title);
  return title.length > RUN_TITLE_LENGTH ? { leftOut: true } : { title: runTitleOf(title) };
}
