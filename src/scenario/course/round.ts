/** Makes rounds of decisions, and single decisions of a given kind, from a seed. */

import { Random } from '#raft';
import type { RunOptions } from '#sim';
import {
  DECISION_KINDS,
  DECISION_ROLES,
  type Decision,
  type DecisionKind,
  type DecisionRole,
  decisionAt,
  isMinor,
  outcomeFrame,
} from '../decision/decision.ts';
import { Director, ROUND_CLUSTER } from '../decision/director.ts';
import type { Drill } from '../decision/drill.ts';
import { DRILLS, PITFALL_KINDS, PITFALLS, type RoundTopic } from '../decision/drills.ts';
import { ENTRIES_PER_EPISODE, EPISODES, type Episode } from '../decision/episodes.ts';
import { decisionWords } from '../decision/sentences.ts';
import { printScenarioFile } from '../file/print.ts';
import type { Scenario } from '../scenario.ts';
import { shuffled } from '../shuffled.ts';

const DECISIONS_PER_ROUND = 10;
/** The longest log that fits a phone. */
const MOST_ENTRIES = 7;
/** A kind is routine once a round has asked it this often. */
const MOST_OF_A_KIND = 3;
const DRILL_NODES = 5;
/** These topics come before the course explains logs, so their logs are empty. */
const VOTING_TOPICS: readonly RoundTopic[] = ['elections', 'votes'];

export interface RoundId {
  readonly topic: RoundTopic;
  readonly seed: number;
  /** True for `voter-1`, a drill of five nodes. False for `1`, a long round of three. */
  readonly isDrill: boolean;
}

/** Returns undefined if no round has this id. */
export function readRoundId(id: string): RoundId | undefined {
  const [, topic, digits] = /^(?:([a-z-]+)-)?(\d{1,9})$/.exec(id) ?? [];
  if (digits === undefined) return undefined;
  const seed = Number(digits);
  if (topic === undefined) return { topic: roleOfRound(seed), seed, isDrill: false };
  return Object.hasOwn(DRILLS, topic) ? { topic: topic as RoundTopic, seed, isDrill: true } : undefined;
}

/** Round 1 is a voter's, 2 a follower's, 3 a leader's, and so on in turn. */
export function roleOfRound(seed: number): DecisionRole {
  return DECISION_ROLES[(seed + 2) % DECISION_ROLES.length] as DecisionRole;
}

/** The first two episodes rotate, so three successive rounds of a role have all of its kinds. */
function planOf(seed: number): readonly Episode[] {
  const all = EPISODES[roleOfRound(seed)];
  const turn = 2 * Math.floor(Math.max(0, seed - 1) / DECISION_ROLES.length);
  const rotated = all.map((_, at) => all[(turn + at) % all.length] as Episode);
  return [...rotated.slice(0, 2), ...shuffled(rotated.slice(2), new Random(seed, 1))];
}

function decisionsOf(run: Director, kinds: readonly DecisionKind[]): readonly Decision[] {
  const own = run.frames.filter(({ event }) => 'node' in event && event.node === run.you);
  return own.flatMap(({ number }) => decisionAt(run.frames, number) ?? []).filter(({ kind }) => kinds.includes(kind));
}

/** Keeps the first decision of each kind, then the second, and so on, up to the size of a round. */
function withoutRepeats(decisions: readonly Decision[]): readonly Decision[] {
  const earlier = ({ kind, frame }: Decision): number => decisions.filter((other) => other.kind === kind && other.frame < frame).length;
  const kept = decisions.filter((each) => earlier(each) < MOST_OF_A_KIND).sort((a, b) => earlier(a) - earlier(b));
  return kept.slice(0, DECISIONS_PER_ROUND).sort((a, b) => a.frame - b.frame);
}

/** Returns a round as the text of a lesson. `options` must have the paper's program. */
export function roundSource(seed: number, language: string, options: RunOptions): string {
  const role = roleOfRound(seed);
  const run = new Director(new Random(seed), 1, options);
  const plan = planOf(seed);
  let decisions: readonly Decision[] = [];
  for (const [at, { play, entries = ENTRIES_PER_EPISODE }] of [...plan, ...plan].entries()) {
    if (at >= 2 && decisions.length === DECISIONS_PER_ROUND) break;
    run.converge();
    if (run.logLength + entries > MOST_ENTRIES) continue;
    play(run, run.you, ...run.others());
    decisions = withoutRepeats(decisionsOf(run, DECISION_KINDS[role]));
  }
  return lessonSource(run, decisions, role, language);
}

/** Returns a drill as the text of a lesson. The seed chooses the script, the nodes and the first entries. */
export function drillSource({ topic, seed }: RoundId, language: string, options: RunOptions): string {
  const drill = DRILLS[topic].at((seed - 1) % DRILLS[topic].length) as Drill;
  const random = new Random(seed);
  const length = VOTING_TOPICS.includes(topic) ? 0 : 1 + random.below(3);
  const { run, asked } = playDrill(drill, random, length, options);
  return lessonSource(run, asked, topic, language);
}

/** Returns how many decisions the round of a topic asks, without playing it. */
export function decisionCount({ topic, seed }: RoundId): number {
  const { kinds, next } = DRILLS[topic].at((seed - 1) % DRILLS[topic].length) as Drill;
  return kinds.length + (next?.kinds.length ?? 0);
}

/** Returns the decision among five nodes that tests a common mistake. `kind` is one of `PITFALL_KINDS`. */
export function generatePitfall(kind: DecisionKind, seed: number, options: RunOptions): GeneratedDecision {
  const pitfall = PITFALLS[PITFALL_KINDS.indexOf(kind)];
  if (pitfall === undefined) throw new Error(`No pitfall has the kind "${kind}".`);
  const random = new Random(seed);
  const { run, asked } = playDrill(pitfall.drill, random, 1 + random.below(4), options);
  return { decision: asked[pitfall.at] as Decision, scenario: run.scenario(kind) };
}

function playDrill(
  { kinds, play, cluster, next }: Drill,
  random: Random,
  length: number,
  options: RunOptions,
): { run: Director; asked: readonly Decision[] } {
  const run = new Director(random, length, options, { ...ROUND_CLUSTER, voters: DRILL_NODES, ...cluster });
  const peers = run.nodes.filter((id) => id !== run.you);
  const others = shuffled(peers, random);
  play(run, run.you, ...others);
  const asked = latestDecisions(run, kinds);
  if (next === undefined) return { run, asked };
  run.campaign(run.you, { votes: peers, entries: peers });
  next.play(run, run.you, ...others);
  return { run, asked: [...asked, ...latestDecisions(run, next.kinds)] };
}

function latestDecisions(run: Director, kinds: readonly DecisionKind[]): readonly Decision[] {
  const all = decisionsOf(run, kinds);
  const asked: Decision[] = [];
  for (const kind of kinds.toReversed()) {
    const before = asked[0]?.frame ?? run.frames.length;
    const decision = all.findLast((each) => each.kind === kind && each.frame < before);
    if (decision === undefined) throw new Error(`The drill has no decision of the kind "${kind}".`);
    asked.unshift(decision);
  }
  return asked;
}

function lessonSource(run: Director, decisions: readonly Decision[], topic: RoundTopic, language: string): string {
  const words = decisionWords(language);
  // An outcome must not reveal the next decision, which can come before the disk write ends.
  const shownAt = (decision: Decision, next: Decision | undefined): number =>
    isMinor(decision) ? decision.frame : Math.min(outcomeFrame(run.frames, decision), (next?.frame ?? run.frames.length) - 1);
  const commits = decisions.map(({ frame }) => run.frames[frame]?.nodes[run.you - 1]?.commit ?? 0);
  const losesCommit = commits.some((commit, i) => commit < (commits[i - 1] ?? 0));
  // A round that asks about the restart must not give its answer away.
  const mentionsRestart = losesCommit && decisions.every(({ kind }) => kind !== 'restart');
  const intro = words.sentences([
    words.intro(decisions.length),
    ...(mentionsRestart ? [words.restarts] : []),
    ...(VOTING_TOPICS.includes(topic) ? [words.lateVotes] : []),
  ]);
  const scenes = [
    `step ${run.frames[0]?.nodes.length}: scene "${words.opening(run.you)}": ${intro}`,
    `point node ${run.you}`,
    ...decisions.flatMap((decision, at) => [
      `step ${decision.frame - 1}: scene ""`,
      `ask "${words.question}": decision of ${run.you}`,
      `step ${shownAt(decision, decisions[at + 1])}: scene ""`,
      `point node ${run.you}`,
    ]),
  ];
  return (
    printScenarioFile({ scenario: run.scenario(words.titles[topic]), view: { name: 'cluster' } }) +
    scenes.map((line) => `  ${line}\n`).join('')
  );
}

export interface GeneratedDecision {
  readonly decision: Decision;
  /** The run in which it occurs. */
  readonly scenario: Scenario;
}

export function generateDecision(kind: DecisionKind, seed: number, options: RunOptions): GeneratedDecision {
  const random = new Random(seed);
  const run = new Director(random, 2 + random.below(MOST_ENTRIES - ENTRIES_PER_EPISODE - 1), options);
  const episodes = Object.values(EPISODES).flatMap((all) => all.filter(({ kinds }) => kinds.includes(kind)));
  episodes[random.below(episodes.length)]?.play(run, run.you, ...run.others());
  const [decision] = decisionsOf(run, [kind]);
  if (decision === undefined) throw new Error(`The run with seed ${seed} has no decision of the kind "${kind}".`);
  return { decision, scenario: run.scenario(kind) };
}
