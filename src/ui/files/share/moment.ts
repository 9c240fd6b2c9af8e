/** The address of the moment shown, and the file that holds it. */
import { currentUrl } from '#page/address.ts';
import { FRAGMENT_LIMIT } from '#scenario';
import type { Session } from '#session';
import type { Language } from '#view/text';

/** What the address says beside the run: how the screen is to look. */
export interface View {
  readonly layout?: string;
  readonly tab?: string;
  /** As in `lessons/04-log`. */
  readonly lesson?: string;
  /** In which its words are, whatever the reader's browser prefers. */
  readonly lang?: string;
  /** The message names to show: the paper's or etcd's. */
  readonly names?: string;
}

/** A link with more characters than this gets a warning. It is the length of a message in Discord. */
export const LONG_LINK = 2_000;

/** The QR code of a link with more characters has squares that are too small for a phone's camera across a lecture hall. */
export const QR_LIMIT = 1_500;

/**
 * In full, as people send it. `notes`: what who presents wants to say goes with it. `preview`: by way of the page that tells a chat what the
 * scenario is about (scripts/build/preview-pages.ts).
 */
export async function momentAddress(session: Session, view: View = {}, notes = false, preview = '', step?: number): Promise<string> {
  return addressOf(preview + (await session.share(notes, step)), view);
}

/** The full address of a fragment, or of a page beside this one. */
export function addressOf(relative: string, view: View): string {
  const url = new URL(relative, new URL('.', currentUrl()));
  url.search = new URLSearchParams({ ...view }).toString();
  return url.href;
}

export function previewPage(preset: string, language: Language): string {
  return `s/${preset}${language === 'en' ? '' : `.${language}`}.html`;
}

/** Whoever opens it is told that it is too long. */
export function isTooLong(address: string): boolean {
  return new URL(address).hash.length > FRAGMENT_LIMIT;
}
