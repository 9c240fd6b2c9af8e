/** Tells a range of steps in claims: it finds them, and lets the chooser pick by the policy of a scene or of an outcome. */
import type { NarratedRun } from '../step/run.ts';
import { type Caption, choose, type Findings, type Ruler } from './choose/choose.ts';
import { OUTCOME_POLICY, type Policy, SCENE_POLICY } from './choose/policies.ts';
import { type Line, type LineOptions, linesOf } from './find/lines.ts';
import { type SceneScope, sceneScopeOf } from './find/news.ts';
import { outcomeFindings } from './find/outcome.ts';
import { type Range, rangeOf } from './find/range.ts';
import { sceneFindings } from './find/scene.ts';
import type { Outcome } from './range/outcome.ts';
import { outcomeStart } from './range/outcome-at.ts';

interface Found {
  readonly range: Range;
  readonly findings: Findings;
  readonly policy: Policy;
}

export interface Narration extends Caption {
  readonly range: Range;
  /** The lines of the summary, in reading order. */
  readonly lines: readonly Line[];
}

/** The picture, the caption and the summary of one step share its findings. */
const FOUND = new WeakMap<Outcome, Found>();

export function findingsOf(run: NarratedRun, outcome: Outcome, options?: LineOptions): Found {
  if (options !== undefined) return find(run, outcome, options);
  const known = FOUND.get(outcome) ?? find(run, outcome, {});
  FOUND.set(outcome, known);
  return known;
}

function find(run: NarratedRun, outcome: Outcome, options: LineOptions): Found {
  const { from, to, state, scene } = outcome;
  if (scene !== undefined && run.frame(to).violations.length === 0) {
    const news = newsOf(run, outcome);
    return { range: news, findings: sceneFindings(news), policy: SCENE_POLICY };
  }
  // A violation, and the committed write that it has lost, stay in all later scenes.
  const range = rangeOf(run, { from: scene === undefined ? from : Math.min(from, outcomeStart(run, to)), to, state });
  return { range, findings: outcomeFindings(range, options), policy: OUTCOME_POLICY };
}

const NEWS = new WeakMap<Outcome, SceneScope>();

/** Returns what is new in a scene. That also decides which scenes share a row, and which get a slide. */
export function newsOf(run: NarratedRun, outcome: Outcome): SceneScope {
  const news = NEWS.get(outcome) ?? sceneScopeOf(run, outcome);
  NEWS.set(outcome, news);
  return news;
}

export function captionOf(run: NarratedRun, outcome: Outcome, ruler: Ruler): Caption {
  const { findings, policy } = findingsOf(run, outcome);
  return choose(findings, policy, ruler);
}

export function tell(run: NarratedRun, outcome: Outcome, ruler: Ruler, options?: LineOptions): Narration {
  const { range: own, findings, policy } = findingsOf(run, outcome, options);
  const caption = choose(findings, policy, ruler);
  // The summary also lists what the caption of a scene leaves out as old news.
  const range = own.scene === undefined ? own : rangeOf(run, outcome);
  return { ...caption, range, lines: linesOf(range, caption.headline, options) };
}
