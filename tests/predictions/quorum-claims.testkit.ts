/** Claims of the badges, the headline and the suggestions about elections and commits, checked by writing to every leader. */
import type { NodeId } from '#raft';
import type { Frame, LocalRun, VirtualTime } from '#sim';
import { lastIndexOf } from '#sim';
import { progressTable } from '#view/inspector';
import { partitionGroups, rivalLeaders } from '#view/network';
import { stateText } from '#view/step';
import { EN } from '#view/text';
import type { Claim } from './claim.testkit.ts';
import { view } from './claim.testkit.ts';

/** How long a negative claim is watched, and how long a positive one may take. */
const WATCHED: VirtualTime = 1_500_000;
const PATIENCE: VirtualTime = 120_000_000;
const WRITE_INTERVAL: VirtualTime = 400_000;

interface Outcome {
  /** `node term` of each leader that committed an entry appended after the claims were made. */
  readonly commits: Set<string>;
  readonly committers: Set<NodeId>;
  readonly winners: Set<NodeId>;
  timedOut: boolean;
}

/** Injects no further fault. Sends a write to every leader from time to time, because an idle leader has nothing to commit. */
function observe(run: LocalRun, isDone: (outcome: Outcome) => boolean): Outcome {
  const start = run.head;
  const outcome: Outcome = { commits: new Set(), committers: new Set(), winners: new Set(), timedOut: false };
  const leaderships = new Map<string, { readonly oldEntries: number; lastWrite: VirtualTime }>();
  let seen = start.number;
  for (;;) {
    for (const { id, term, state, health, paused, log } of run.head.nodes) {
      if (state !== 'StateLeader' || health !== 'up' || paused) continue;
      const leadership = leaderships.get(`${id} ${term}`) ?? { oldEntries: lastIndexOf(log), lastWrite: Number.NEGATIVE_INFINITY };
      leaderships.set(`${id} ${term}`, leadership);
      if (run.head.time - leadership.lastWrite < WRITE_INTERVAL) continue;
      leadership.lastWrite = run.head.time;
      run.act({ type: 'request', node: id, op: { type: 'put', key: 'probe', value: '1' } });
    }
    const isOver = run.step() === undefined;
    for (const frame of run.frames.slice(seen + 1)) note(frame, leaderships, outcome);
    seen = run.head.number;
    const elapsed = run.head.time - start.time;
    if (isOver || elapsed > PATIENCE || (elapsed > WATCHED && isDone(outcome))) return outcome;
  }
}

function note({ event, facts, nodes }: Frame, leaderships: ReadonlyMap<string, { readonly oldEntries: number }>, outcome: Outcome): void {
  if (event.type === 'timer' && facts.some(({ type }) => type === 'ElectionStarted' || type === 'CampaignBlocked')) outcome.timedOut = true;
  for (const fact of facts) if (fact.type === 'BecameLeader') outcome.winners.add(fact.node);
  for (const { id, term, commit } of nodes) {
    if (commit <= (leaderships.get(`${id} ${term}`)?.oldEntries ?? commit)) continue;
    outcome.commits.add(`${id} ${term}`);
    outcome.committers.add(id);
  }
}

interface Prediction {
  readonly kind: string;
  readonly text: string;
  readonly holds: (outcome: Outcome) => boolean;
  /** It predicts that something happens, so the run continues until it has. */
  readonly isPositive?: true;
}

/** Takes the claims at the run's newest frame, and continues the run. */
export function quorumClaims(run: LocalRun): readonly Claim[] {
  const predictions = [...sidePredictions(run), ...leaderPredictions(run), ...storyPredictions(run)];
  const outcome = observe(run, (soFar) => predictions.every(({ isPositive, holds }) => isPositive !== true || holds(soFar)));
  return predictions.map(({ kind, text, holds }) => ({ kind, text, cameTrue: holds(outcome) }));
}

function sidePredictions({ head, setup }: LocalRun): readonly Prediction[] {
  return partitionGroups(head, setup).map(({ nodes, canCommit, obstacle }): Prediction => {
    const text = `{${nodes}}`;
    const commits = ({ committers }: Outcome): boolean => nodes.some((id) => committers.has(id));
    if (canCommit) return { kind: 'side: can commit', text, holds: commits, isPositive: true };
    if (obstacle?.isCertain === false) return { kind: 'side: uncertain', text, holds: () => true };
    const keepsLeader = ({ winners }: Outcome): boolean => obstacle?.type !== 'impasse' || nodes.every((id) => !winners.has(id));
    return {
      kind: `side: cannot commit, ${obstacle?.type ?? 'no majority'}`,
      text,
      holds: (outcome) => !commits(outcome) && keepsLeader(outcome),
    };
  });
}

function leaderPredictions({ head, setup }: LocalRun): readonly Prediction[] {
  const commitsAsLeader = (id: NodeId) => (outcome: Outcome) => outcome.commits.has(`${id} ${view(head, id).term}`);
  const rivals = [...rivalLeaders(head, setup)].map(([id, standing]): Prediction => {
    const claim = { kind: `rival leader: ${standing}`, text: `node ${id}` };
    if (standing === 'can-commit') return { ...claim, holds: commitsAsLeader(id), isPositive: true };
    return { ...claim, holds: (outcome) => !commitsAsLeader(id)(outcome) };
  });
  const tables = head.nodes
    .filter((node) => progressTable(head, node, undefined, setup)?.cutOff === true)
    .map(
      ({ id }): Prediction => ({ kind: 'leader table: cut off', text: `node ${id}`, holds: (outcome) => !commitsAsLeader(id)(outcome) }),
    );
  return [...rivals, ...tables];
}

function storyPredictions({ head }: LocalRun): readonly Prediction[] {
  const text = EN.story.state.silence;
  if (stateText(EN, head) !== text) return [];
  return [{ kind: 'headline: timers run down', text, holds: ({ timedOut, winners }) => timedOut || winners.size > 0, isPositive: true }];
}
