/** Finds the nodes and entries that the headline of a scene names, so that the picture can point at them. */
import type { EntryId, NodeId } from '#raft';
import { entryAt, type Frame, leaderOf } from '#sim';
import { EN } from '../../text/en.ts';
import type { Change } from '../outcome/changes.ts';
import { describeOutcome } from '../outcome/describe.ts';
import { discardedEntries } from '../outcome/headline.ts';
import type { Outcome } from '../outcome/outcome.ts';
import type { NarratedRun } from '../run.ts';
import type { Subject } from '../topic.ts';
import { findingsOf } from './findings.ts';
import { captionOf } from './scene-text.ts';

interface SceneSubject extends Pick<Subject, 'nodes' | 'entries'> {
  readonly lostWrites: readonly EntryId[];
}

/** Returns undefined if the outcome is not told as a scene, unless its headline is a change of some nodes. */
export function sceneSubject(run: NarratedRun, outcome: Outcome): SceneSubject | undefined {
  const frame = run.frame(outcome.to);
  if (frame.violations.length > 0) return undefined;
  if (outcome.scene === undefined) return subjectOfChange(describeOutcome(run, outcome, EN).change);
  const { summary, state, groups, winner, deposed, vacancy, survivor, ownResult } = findingsOf(run, outcome);
  if (ownResult !== undefined) return { nodes: ownResult.nodes, entries: [], lostWrites: [] };
  const request = groups[0]?.latest ?? survivor;
  const entry = request?.entry;
  const leadership = vacancy === undefined ? (winner ?? deposed) : undefined;
  const named = (leadership ?? request?.committed ?? request?.appended ?? request)?.node;
  const candidates: readonly (readonly NodeId[])[] = [
    named === undefined ? [] : [named],
    summary.returns.map(({ node }) => node),
    state?.nodes ?? [leaderOf(frame)?.id ?? []].flat(),
  ];
  const isAboutState = named === undefined && summary.returns.length === 0;
  const ofChange = isAboutState ? subjectOfChange(captionOf(run, outcome, EN).change) : undefined;
  return (
    ofChange ?? {
      nodes: candidates.find(({ length }) => length > 0) ?? [],
      entries: isAboutState ? (state?.entries ?? []) : copiesOf(frame, entry),
      lostWrites: discardedEntries([...groups.flatMap(({ requests }) => requests), ...(summary.steady?.discarded ?? [])]),
    }
  );
}

function copiesOf({ nodes }: Frame, entry: EntryId | undefined): Subject['entries'] {
  if (entry === undefined) return [];
  const { index, term } = entry;
  return nodes.filter(({ log }) => entryAt(log, index)?.term === term).map(({ id }) => ({ node: id, index }));
}

/** Which change a headline tells does not depend on the language. */
function subjectOfChange(change: Change | undefined): SceneSubject | undefined {
  return change === undefined || change.nodes.length === 0 ? undefined : { nodes: change.nodes, entries: [], lostWrites: [] };
}
