/**
 * Converts between a route and the fragment of an address.
 *
 *   #leader-crash?step=30                          the laboratory
 *   #leader-crash?step=30&screen=create&draft=x1   a screen that shows the run: its parameters follow those of the run
 *   #learn?part=challenges                         a screen without a run
 */
import { RUN_PARAMETERS, repairFragment } from '#scenario';

/** Values are written as they are, so they must be ASCII without spaces, quotes, brackets, `&` or `?`. */
export type RouteParameters = Readonly<Record<string, string>>;

/** A screen and what it shows: all of a route that an address holds. */
export interface RouteTarget {
  readonly screen: string;
  readonly parameters: RouteParameters;
}

/** What a screen declares about its addresses. */
export interface ScreenRoute {
  /** A screen without a run has the address `#name`, so the name must not be the id of a preset. */
  readonly name: string;
  /** Whether the screen shows the session's run. If not, the run stays open behind it. */
  readonly showsRun: boolean;
  /** Whether the screen stays open when the user opens another run. By default the laboratory opens. */
  readonly acceptsNewRun?: boolean;
  /** A link with this parameter after its run opens the screen, as in `#calm-election?homework=…`. */
  readonly linkParameter?: string;
  /** A link whose run starts with this text opens the screen. */
  readonly runPrefix?: string;
  /** Parameters before the `#` that open the screen. They move into the route. */
  readonly pageParameters?: readonly string[];
  /** The value of the page parameter `tab` that opens the screen. */
  readonly tab?: string;
}

export const LAB: RouteTarget = { screen: 'lab', parameters: {} };

const SCREEN_PARAMETER = 'screen';

interface ParsedFragment extends RouteTarget {
  /** The fragment without the route's parameters; undefined if the screen shows no run, or if this version does not have it. */
  readonly run: string | undefined;
}

/** Keeps parameters and screen names that this version does not know, so that a link from a later version survives an update. */
export function parseFragment(screens: readonly ScreenRoute[], fragment: string): ParsedFragment {
  const [, path = '', query = ''] = /^#?([^?]*)\??(.*)$/s.exec(repairFragment(fragment)) ?? [];
  const segments = query === '' ? [] : query.split('&');
  const isOfRun = (segment: string): boolean => RUN_PARAMETERS.includes(segment.split('=', 1)[0] ?? '') || !segment.includes('=');
  const pairs = segments.filter((segment) => !isOfRun(segment)).map((segment) => segment.split(/=(.*)/s, 2) as [string, string]);
  const { [SCREEN_PARAMETER]: named, ...parameters }: RouteParameters = Object.fromEntries(pairs);
  const implied =
    screens.find(({ name, showsRun }) => !showsRun && name === path) ??
    screens.find(({ linkParameter }) => linkParameter !== undefined && linkParameter in parameters) ??
    screens.find(({ runPrefix }) => runPrefix !== undefined && path.startsWith(runPrefix));
  const screen = named ?? implied?.name ?? LAB.screen;
  if (screens.find(({ name }) => name === screen)?.showsRun !== true) return { screen, parameters, run: undefined };
  return { screen, parameters, run: pairs.length === 0 ? fragment : withSegments(path === '' ? '' : `#${path}`, segments.filter(isOfRun)) };
}

/** `run` is the fragment of the open run. The screen is named only if the rest of the address does not imply it. */
export function formatFragment(screens: readonly ScreenRoute[], { screen, parameters }: RouteTarget, run: string): string {
  const segments = Object.entries(parameters).map(([name, value]) => `${name}=${value}`);
  const start = screens.find(({ name }) => name === screen)?.showsRun === false ? `#${screen}` : run;
  const short = withSegments(start, segments);
  return parseFragment(screens, short).screen === screen ? short : withSegments(start, [`${SCREEN_PARAMETER}=${screen}`, ...segments]);
}

function withSegments(fragment: string, segments: readonly string[]): string {
  return segments.length === 0 ? fragment : `${fragment || '#'}${fragment.includes('?') ? '&' : '?'}${segments.join('&')}`;
}

/** Returns the route that the parameters before the `#` ask for, and the names of those that it used. */
export function parsePageParameters(
  screens: readonly ScreenRoute[],
  search: URLSearchParams,
): (RouteTarget & { readonly used: readonly string[] }) | undefined {
  const given = ({ pageParameters = [] }: ScreenRoute): readonly string[] => pageParameters.filter((name) => search.has(name));
  const byTab = screens.find(({ tab }) => tab !== undefined && tab === search.get('tab'));
  const screen = screens.find((each) => given(each).length > 0) ?? byTab;
  if (screen === undefined) return undefined;
  const parameters = Object.fromEntries(given(screen).map((name) => [name, (search.get(name) ?? '').replace(/[^\w/.-]/g, '_')]));
  return { screen: screen.name, parameters, used: [...given(screen), ...(byTab === undefined ? [] : ['tab'])] };
}
