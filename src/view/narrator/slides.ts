/**
 * Chooses the slides that precede the outcome of a row of scenes: its set-up, and its first consequence.
 * Invariant: the steps of a row's slides ascend strictly, from its first command to its outcome.
 */

import { type ClusterSetup, type EventKind, type Frame, type FrameNumber, nodeOf } from '#sim';
import type { NarratedRun } from '../step/run.ts';
import { stepAt } from '../step/step.ts';
import { stepClauses } from '../step/step-text.ts';
import { hasOutcomes, summarize } from '../summary/summary.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { afterBoots } from './commands/situation.ts';
import { commandScenesOf, type GivenCommand } from './range/command-scenes.ts';
import { keyStepsBetween } from './range/key-steps.ts';
import { sceneOutcome } from './range/scene-outcome.ts';
import { type SceneRow, sceneRows } from './scene-rows.ts';
import { newsOf } from './tell.ts';
import type { SceneText } from './words/outcome-text.ts';

/** The events that change who leads or what a log says. A set-up stands before the first of them. */
const TURNS: readonly EventKind[] = ['step-down', 'win', 'repair', 'installed', 'candidate', 'pre-candidate', 'violation'];
const CAMPAIGNS: readonly EventKind[] = ['candidate', 'pre-candidate'];
/** The kinds of a first consequence, with the most telling one first. */
const CONSEQUENCES: readonly (readonly EventKind[])[] = [['step-down', 'win'], ['refusal', 'split-vote'], CAMPAIGNS];

export interface RowStory {
  readonly row: SceneRow;
  readonly end: FrameNumber;
  /** The commands that have been given at the set-up, and the others. */
  readonly given: readonly GivenCommand[];
  readonly later: readonly GivenCommand[];
  /** Undefined if the outcome stands at the commands themselves. */
  readonly setUp: FrameNumber | undefined;
  readonly consequence: FrameNumber | undefined;
  /** A class could predict something: a turn follows, or a request fails. */
  readonly isOpen: boolean;
  /** The row only elects the first leader of a healthy, timed cluster. */
  readonly isPreparation: boolean;
}

function deniesOutdatedLog({ facts }: Frame): boolean {
  return facts.some((fact) => fact.type === 'VoteRejected' && fact.reason === 'log-behind');
}

export function rowStory(run: NarratedRun, row: SceneRow, head: FrameNumber): RowStory {
  const end = row.step ?? head;
  const scenes =
    commandScenesOf(run)
      ?.all()
      .slice(row.first.position, row.last.position + 1) ?? [];
  const commands = scenes.flatMap((scene) => scene.commands);
  const events = hasOutcomes(run.setup()) ? run.keyEvents() : undefined;
  const stepsOf = (kinds: readonly EventKind[], after: FrameNumber): readonly FrameNumber[] =>
    events === undefined ? [] : keyStepsBetween(events, after, end).filter((step) => kinds.includes(events.at(step)?.kind as EventKind));
  const [firstTurn] = stepsOf(TURNS, row.first.start);
  const decided = firstTurn === undefined ? end : (events?.at(firstTurn)?.decision ?? firstTurn);
  // Commands that were given at one instant, such as two rival elections, belong to one set-up.
  const isAtTurn = (step: FrameNumber): boolean =>
    run.frame(decided).event.type === 'command' && run.frame(step).time === run.frame(decided).time;
  const given = row.first.commands.filter(({ frame }, at) => at === 0 || frame <= decided || (frame < end && isAtTurn(frame)));
  const last = afterBoots(run, (given.at(-1) as GivenCommand).frame);
  const news = events && row.result && newsOf(run, sceneOutcome(run, row.last, end));
  const termAt = (step: FrameNumber): number => Math.max(...run.frame(step).nodes.map(({ term }) => term));
  // The campaigns of a node that is cut off are no consequence of a request that simply succeeds.
  const hasSucceeded = news !== undefined && news.groups.length > 0 && news.groups.every(({ status }) => status === 'done');
  const isRoutine = hasSucceeded && (news.winner ?? news.deposed) === undefined;
  const isRepeated = !isRoutine && (termAt(end) - termAt(row.first.start - 1) >= 2 || stepsOf(['pre-candidate'], last).length >= 4);
  // The last win is the outcome's own news, and so is a step-down in its term.
  const isEarly = (step: FrameNumber): boolean => step < end && (news?.winner === undefined || termAt(step) < news.winner.term);
  const candidates = CONSEQUENCES.map((kinds) => stepsOf(kinds, last).filter(isEarly)).find(({ length }) => length > 0) ?? [];
  // A vote that was already cast is chance, whereas an outdated log is a reason for the failure.
  const consequence = candidates.find((step) => deniesOutdatedLog(run.frame(step))) ?? candidates[0];
  const isFresh = run.frame(end).manual === undefined && run.setup().given === undefined && termAt(row.first.start - 1) === 0;
  return {
    row,
    end,
    given,
    later: commands.slice(given.length),
    setUp: last < end ? last : undefined,
    // The story shows only the first of many routine writes.
    consequence: scenes.length > 2 ? commandScenesOf(run)?.stepOf(row.first) : isRepeated ? consequence : undefined,
    isOpen: firstTurn !== undefined || news?.groups.some(({ status }) => status !== 'done') === true,
    isPreparation: isFresh && news?.winner !== undefined && commands.length === 1 && commands[0]?.command.type === 'campaign',
  };
}

/** An option is worth its definition only if it has stopped a campaign or ended a leadership by the step `to`. */
export function optionsAtWork(run: NarratedRun, to: FrameNumber): Pick<ClusterSetup, 'preVote' | 'checkQuorum'> {
  if (!hasOutcomes(run.setup())) return { preVote: false, checkQuorum: false };
  const { commands, leaders, campaigns } = summarize(run, 0, to);
  return {
    preVote: campaigns.some(({ preVotes, frame }) => preVotes > 0 && frame >= (commands[0] ?? 0)),
    checkQuorum: leaders.some(({ end }) => end?.cause === 'no-quorum'),
  };
}

/** `shortHeadline` is that of playback, for a slide that lacks the room for the step's own. */
export function consequenceText(
  run: NarratedRun,
  { row, consequence: step = 0 }: RowStory,
  text: Catalogue,
): SceneText & { readonly shortHeadline?: string | undefined } {
  const result = row.first === row.last ? undefined : sceneRows(run, [row.first], step, text)[0]?.result;
  if (result !== undefined) return result;
  const { headline, reason } = stepAt({ ...run, narrator: undefined, ownCommands: undefined, scenes: [] }, step).sentences(text);
  // The step's own reason is about whatever else the message has made the former leader do.
  const { node = 0, kind, decision = step } = run.keyEvents().at(step) ?? {};
  const [before = 0, after = 0] = [decision - 1, step].map((at) => nodeOf(run.frame(at).nodes, node)?.term);
  const isDeposed = kind === 'step-down' && after > before;
  return {
    headline: headline.text,
    shortHeadline: Object.values(stepClauses(run, decision, text).briefs ?? {}).find(Boolean),
    reason: isDeposed ? text.story.rule.newerTerm : reason?.text,
    furtherNews: undefined,
  };
}
