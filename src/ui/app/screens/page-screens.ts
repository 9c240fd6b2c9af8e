/** Describes the open screen to the page's session, which keeps the user's run while another screen has the stage. */
import { currentRoute, currentVisit, LAB, onRouteChange } from '#page/route.ts';
import { PLAIN_TEXT, tabValue } from '#page/storage.ts';
import { openingScenario } from '#scenario';
import type { OpenScreen, Screens, Session } from '#session';
import type { FeatureScreen } from '../../feature.ts';
import { TAKE_OVER_RUN } from '../../state/take-over-run.ts';
import { screenNamed } from './screen-list.ts';

const KEY = 'flotilla/laboratory';
const storedAddress = tabValue(KEY, PLAIN_TEXT, null);

function stageOf({ name, showsRun, replacesRun }: FeatureScreen): OpenScreen['stage'] {
  if (name === LAB.screen) return 'laboratory';
  if (!showsRun) return 'hides';
  return replacesRun ? 'replaces' : 'shares';
}

function openScreen(): OpenScreen {
  // A rule has a session of its own, so the screen that it covers keeps the stage.
  const { screen, parameters, data } = currentRoute().covered ?? currentRoute();
  // Present shows the run of the screen from which it was started.
  const name = screen === 'present' ? (parameters.from ?? LAB.screen) : screen;
  return { name, visit: currentVisit(), stage: stageOf(screenNamed(name)), takesOverRun: data === TAKE_OVER_RUN };
}

export function pageScreens(): Screens {
  return { current: openScreen, onChange: onRouteChange, storedAddress };
}

/** Returns the link of the user's own run, also while the session still holds the run of a lesson or a draft. */
export async function laboratoryLink(session: Session): Promise<string> {
  await session.idle();
  const setAside = storedAddress.get();
  return setAside === null ? session.share() : setAside || `#${openingScenario().name}`;
}
