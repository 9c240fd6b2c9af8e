/** What drivers ask the page itself: these run in it, so they know nothing from here. */
import type { Marks, Place, Role } from './engines.ts';

/** How a note of a breach begins. */
export const BREACH = 'The page failed or broke its policy: ';

/** The selector of the elements that may have each role. */
export const CANDIDATES: Record<Role, string> = { button: 'button, [role=button]', tab: '[role=tab]', textbox: 'input, textarea' };

export function marksOfThisPage(): Marks {
  const { settled = '', frame = '', hash = '' } = document.querySelector<HTMLElement>('[data-settled]')?.dataset ?? {};
  return { settled, frame, hash };
}

/** Puts each link into the address, one after the other, and tells where each has led to: where it should, or what is there much later. */
export async function placesInThisPage(wanted: readonly Place[]): Promise<Place[]> {
  const { dataset } = document.querySelector<HTMLElement>('[data-settled]') ?? document.body;
  const places: Place[] = [];
  for (const { link, frame, hash } of wanted) {
    location.hash = link;
    const end = Date.now() + 15_000;
    while ((dataset.frame !== frame || dataset.hash !== hash) && Date.now() < end) await new Promise((again) => setTimeout(again, 5));
    places.push({ link, frame: dataset.frame ?? '', hash: dataset.hash ?? '' });
  }
  return places;
}

/** What can be clicked in this page, is in view, and seems to have such a name. */
export function candidatesOfThisPage(css: string, name: string): Element[] {
  const isCalled = (element: HTMLElement) => new RegExp(name).test(element.ariaLabel ?? element.innerText.trim());
  return [...document.querySelectorAll<HTMLElement>(css)].filter(
    (element) => element.checkVisibility() && !element.matches(':disabled') && isCalled(element),
  );
}

/** From now on this page notes its errors, and what its security policy forbids it. */
export function noteBreaches(breach: string): void {
  addEventListener('error', ({ message }) => performance.mark(`${breach}${message}`));
  addEventListener('unhandledrejection', ({ reason }) => performance.mark(`${breach}${reason}`));
  document.addEventListener('securitypolicyviolation', ({ effectiveDirective, blockedURI }) =>
    performance.mark(`${breach}${effectiveDirective} ${blockedURI}`),
  );
}

/** Requests to other origins, and what was noted. */
export function breachesOfThisPage(breach: string): string[] {
  const noted = performance.getEntriesByType('mark').filter(({ name }) => name.startsWith(breach));
  const elsewhere = performance
    .getEntriesByType('resource')
    .filter(({ name }) => !name.startsWith('blob:') && new URL(name).origin !== origin);
  return [...noted, ...elsewhere].map(({ name }) => name);
}
