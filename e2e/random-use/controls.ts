/** Finds the controls and keys that the page really has. Nothing here names a control, so the page can be rearranged. */
import type { Page } from 'playwright/test';

export interface Control {
  readonly name: string;
  readonly kind: 'button' | 'mark' | 'text' | 'list';
  /** A point at which the control gets the pointer. */
  readonly x: number;
  readonly y: number;
}

/** Numbers from 0 to 1 that decide the choice. */
export type Dice = Readonly<Record<'popup' | 'group' | 'member' | 'point', number>>;

/** Runs in the page. Chooses a group of controls and then one of them, so that a hundred cells count no more than one row of buttons. */
export function chooseControl(dice: Dice): Control | undefined {
  const CONTROLS = `button, summary, select, textarea, input, a[href], [data-code-editor], [tabindex="0"], [data-mark],
    [role="button"], [role="gridcell"], [role="option"], [role="radio"]`;
  const GROUPS = '[data-part], [popover], dialog, header, nav, aside, section, fieldset, form';
  const isUsable = (element: Element): boolean => {
    if (element.matches(':disabled') || !element.checkVisibility({ visibilityProperty: true })) return false;
    // Links to other documents leave the page under test.
    return (
      !(element instanceof HTMLAnchorElement) ||
      (element.target === '' && element.href.split(/[?#]/)[0] === location.origin + location.pathname)
    );
  };
  const pointOn = (element: Element): { x: number; y: number } | undefined => {
    element.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
    const { left, top, width, height } = element.getBoundingClientRect();
    const shares = [
      [0.1 + 0.8 * dice.point, 0.5],
      [0.5, 0.5],
      [0.5, 0.25],
      [0.25, 0.5],
      [0.75, 0.5],
    ] as const;
    const points = shares.map(([across, down]) => ({ x: left + across * width, y: top + down * height }));
    return points.find(({ x, y }) => {
      const hit = document.elementFromPoint(x, y);
      const inner = hit?.closest('a[href]');
      const target = element.matches('[type="range"]') ? (element.closest('label') ?? element) : element;
      return target.contains(hit) && (!inner || isUsable(inner));
    });
  };
  const kindOf = (element: Element): Control['kind'] => {
    if (element instanceof HTMLSelectElement) return 'list';
    if (element.matches(':read-write, [data-code-editor]')) return 'text';
    return element instanceof SVGElement ? 'mark' : 'button';
  };
  const nameOf = (element: Element): string => {
    const label = element.getAttribute('aria-label') ?? (element as HTMLInputElement).labels?.[0]?.textContent ?? element.textContent;
    return `${element.getAttribute('role') ?? element.localName} "${label?.trim().slice(0, 50)}"`;
  };
  const rotated = <T>(list: readonly T[], die: number): T[] => {
    const start = Math.floor(die * list.length);
    return [...list.slice(start), ...list.slice(0, start)];
  };

  const popup = dice.popup < 0.8 ? [...document.querySelectorAll(':popover-open:has(button)')].at(-1) : undefined;
  const scope = document.querySelector('dialog[open]') ?? popup ?? document.body;
  const groups = Map.groupBy([...scope.querySelectorAll(CONTROLS)].filter(isUsable), (element) => element.closest(GROUPS));
  for (const group of rotated([...groups.values()], dice.group)) {
    for (const element of rotated(group, dice.member).slice(0, 5)) {
      const point = pointOn(element);
      if (point !== undefined) return { name: nameOf(element), kind: kindOf(element), ...point };
    }
  }
  return undefined;
}

export interface Shortcut {
  /** In Playwright's notation. */
  readonly keys: readonly string[];
  readonly label: string;
}

const KEY_NAMES: Readonly<Record<string, string>> = { Ctrl: 'Control', Esc: 'Escape', '→': 'ArrowRight', '←': 'ArrowLeft', '−': '-' };

/** Reads the shortcuts from Help. */
export async function readShortcuts(page: Page): Promise<readonly Shortcut[]> {
  await page.goto('./#calm-election');
  await page.locator('[data-settled="true"]').waitFor();
  await page.keyboard.press('?');
  const terms = page.locator('dialog dt:has(kbd)');
  await terms.first().waitFor();
  const rows = await terms.evaluateAll((all) => all.map((term) => [term.textContent ?? '', term.nextElementSibling?.textContent ?? '']));
  return rows.map(([written = '', label = '']) => ({ keys: keysOf(written), label })).filter(({ keys }) => keys.length > 0);
}

/** `Ctrl Z` is one key, `1 – 9` stands for the nodes of a small cluster, and words such as "arrow keys" are none. */
function keysOf(written: string): readonly string[] {
  if (/^\d – \d$/.test(written)) return ['1', '2', '3', '4', '5'];
  if (!/^((Ctrl|Alt|Shift) )*\S+$/.test(written) || /^Arrow/i.test(written)) return [];
  const parts = written.split(' ').map((part) => KEY_NAMES[part] ?? part);
  return [parts.map((part) => (part.length === 1 && !written.includes('Shift') ? part.toLowerCase() : part)).join('+')];
}
