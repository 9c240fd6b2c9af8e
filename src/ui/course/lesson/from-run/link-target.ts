/** Splits a link to Flotilla, as it comes from Share or from the address bar, into the run and the screen that shows it. */
import { LAB, type RouteParameters } from '#page/route.ts';
import { parseFragment } from '#page/route-address.ts';
import { features } from '../../../installed-features.ts';

/** The page's own screens that show a run. */
const OWN_SCREENS = [LAB.screen, 'lesson'].map((name) => ({ name, showsRun: true }));

interface LinkTarget {
  readonly screen: string;
  /** The screen's parameters, before and after the `#`. */
  readonly parameters: RouteParameters;
  /** The fragment that opens the run; empty if the link has none. */
  readonly run: string;
}

export function targetOfLink(link: string): LinkTarget {
  const [, page = '', fragment = ''] = /^([^#]*)(.*)$/s.exec(link.trim()) ?? [];
  const search = new URLSearchParams(page.split('?')[1]);
  const screens = [...OWN_SCREENS, ...features().all.flatMap((feature) => feature.screens ?? [])];
  const { screen, parameters, run = '' } = parseFragment(screens, fragment);
  return { screen, parameters: { ...Object.fromEntries(search), ...parameters }, run: /^#[^?]/.test(run) ? run : '' };
}
