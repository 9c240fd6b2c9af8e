/** The search for a counterexample. It continues while another panel shows, and ends when a run other than its example opens. */

import { currentRoute } from '#page/route.ts';
import type { Scenario } from '#scenario';
import {
  type ExploreJob,
  type ExploreReport,
  lastCommonFrame,
  type SearchJob,
  type SearchReport,
  type Session,
  startExploring,
  startSearch,
} from '#session';
import type { Hit } from '#view/rulebook';
import { hitName } from '#view/rulebook';
import type { Catalogue } from '#view/text';
import { runState } from '../../state/run-state.ts';

/** A run that goes wrong in frame `frame`, opened at the one before. */
export interface Example {
  readonly hit: Hit;
  readonly scenario: Scenario;
  readonly frame: number;
}

interface Searching {
  readonly running: boolean;
  readonly order: SearchJob | ExploreJob | undefined;
  /** The last one of the search under way, or of the last search. */
  readonly report: SearchReport | ExploreReport | undefined;
  readonly example: Example | undefined;
  /** Ends the search's worker. */
  readonly stop: () => void;
}

const search = runState<Searching>(
  { running: false, order: undefined, report: undefined, example: undefined, stop: () => {} },
  (state, session) => {
    const found = state.example?.scenario;
    const open = session.scenario();
    if (found !== undefined && found.name === open.name && lastCommonFrame(found, open) >= 0) return state;
    state.stop();
    return {};
  },
);

export const useSearching = search.useValue;

/** The example opens by itself only if the user is still on the same screen. */
export function beginSearch(
  session: Session,
  text: Catalogue,
  order: SearchJob,
  onFound: (example: Example) => void = (example) => openExample(session, example),
): void {
  search.get(session).stop();
  search.set(session, { running: true, order, report: undefined, example: undefined });
  const { screen } = currentRoute();
  const stop = startSearch(order, (report) => {
    if (report.type === 'searching' || report.type === 'minimising') return search.set(session, { report });
    const example = report.type === 'found' ? exampleOf(text, order, report) : undefined;
    search.set(session, { running: false, report, example });
    if (example !== undefined && currentRoute().screen === screen) onFound(example);
  });
  search.set(session, { stop });
}

/** Every behaviour up to a bound. */
export function beginExploring(session: Session, text: Catalogue, order: ExploreJob): void {
  search.get(session).stop();
  search.set(session, { running: true, order, report: undefined, example: undefined });
  const { screen } = currentRoute();
  const stop = startExploring(order, (report) => {
    if (report.type === 'exploring') return search.set(session, { report });
    const example = report.type === 'reached' ? reachedExample(text, report.found) : undefined;
    search.set(session, { running: false, report, example });
    if (example !== undefined && currentRoute().screen === screen) openExample(session, example);
  });
  search.set(session, { stop });
}

/** At once; what is known so far stays. */
export function cancelSearch(session: Session): void {
  search.get(session).stop();
  search.set(session, { running: false });
}

export function openExample(session: Session, { scenario, frame }: Example): void {
  void session.openScenario(scenario, frame - 1);
}

type FoundReport = Extract<SearchReport, { type: 'found' }>;

function exampleOf(text: Catalogue, { goal }: SearchJob, { found, frame }: FoundReport): Example {
  const { failure, minimised, scenario } = found;
  const property = failure?.type === 'violation' ? failure.violation.property : undefined;
  const hit: Hit = { property, clients: failure?.type === 'not-linearizable', goal };
  return named(text, hit, minimised?.scenario ?? scenario, frame);
}

type Reached = Extract<ExploreReport, { type: 'reached' }>['found'];

function reachedExample(text: Catalogue, { property, scenario, frame }: Reached): Example {
  return named(text, { property, clients: false, goal: undefined }, scenario, frame);
}

function named(text: Catalogue, hit: Hit, scenario: Scenario, frame: number): Example {
  const name = text.rulebook.search.scenarioName(hitName(text, hit)).slice(0, 80);
  return { hit, scenario: { ...scenario, name }, frame };
}
