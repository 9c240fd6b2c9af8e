/** Asking axe, in the colours that the system can ask for. */
import axe from 'axe-core';
import { expect, type Page } from './test.ts';

const COLOURS = {
  light: { colorScheme: 'light', contrast: 'no-preference' },
  dark: { colorScheme: 'dark', contrast: 'no-preference' },
  'high contrast': { colorScheme: 'light', contrast: 'more' },
  'high contrast, dark': { colorScheme: 'dark', contrast: 'more' },
} as const;
type Colours = keyof typeof COLOURS;

/** Every rule in the first of `all`; in the others those that colours have a say in. `part`: where to look, in a page that is known otherwise. */
export async function expectNoViolation(page: Page, all: readonly Colours[], state: string, part?: string): Promise<void> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  for (const colours of all) {
    await page.emulateMedia({ ...COLOURS[colours], reducedMotion: 'reduce' });
    const found = await page.evaluate(violationsIn, { part, rules: colours === all[0] ? undefined : ['color-contrast'] });
    expect.soft(found, `${state}, ${colours}`).toEqual([]);
  }
}

/** Runs in the page, where axe is. `rules`: these alone. Nothing here plays sound or asks for its style sheets to be read. */
async function violationsIn({
  part,
  rules,
}: {
  readonly part: string | undefined;
  readonly rules: string[] | undefined;
}): Promise<readonly string[]> {
  // The page hears of other colours at its next animation frame.
  await new Promise(requestAnimationFrame);
  const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(part ?? document, {
    resultTypes: ['violations'],
    preload: false,
    // Nodes, entries and terms are named in words, such as "Node 3, follower", while they show only numbers.
    rules: { 'label-content-name-mismatch': { enabled: false } },
    ...(rules && { runOnly: rules }),
  });
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.target.join(' ')).join(', ')}`);
}
