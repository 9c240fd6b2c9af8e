/** Replays an incident in the simulator, with the same voters, settings and faults. */
import { type Beat, readScenarioFile, runScenarioFile, type Scenario } from '#scenario';
import { type Frame, type FrameNumber, LIMITS, leaderOf } from '#sim';
import type { Finding } from '../diagnose/finding.ts';
import type { LeaderPeriod } from '../leaders.ts';
import type { Member } from '../members.ts';
import { type ObservedRun, written } from '../run.ts';
import { isoTime, MILLISECOND, type Micros, SECOND } from '../time.ts';
import { type Fault, type FaultType, faultsOf } from './faults.ts';

export interface ReplayedFault {
  readonly frame: FrameNumber;
  readonly at: Micros;
  readonly type: FaultType;
  readonly members: readonly string[];
}

export interface Replay {
  readonly scenario: Scenario;
  /** The frame to show first, shortly before the first fault. */
  readonly frame: FrameNumber;
  readonly faults: readonly ReplayedFault[];
  /** The members' labels. Node 1 stands for the first one. */
  readonly members: readonly string[];
  /** The successive leaders in the real cluster. `simulated` lists those of the replay. */
  readonly leaders: readonly string[];
  readonly simulated: readonly string[];
  /** Whether long gaps between faults were shortened. */
  readonly isShortened: boolean;
}

/** The simulated time before the first fault, in which the first leader is elected and the healthy cluster is shown. */
const BEFORE = 3 * SECOND;
const AFTER = 5 * SECOND;
const MAX_GAP = 20 * SECOND;
const MOST_FAULTS = 60;
/** The number of seeds to try. Election winners are random, so the seed whose leaders best match the real ones is used. */
const SEEDS = 12;

/** Returns the replay, or undefined if the logs show no incident that the simulator can reproduce. */
export function replayOf(run: ObservedRun, findings: readonly Finding[]): Replay | undefined {
  const led = run.leaderPeriods.filter(({ leader }) => leader !== undefined);
  const first = led.findLast(({ from }) => from <= run.settledAt) ?? led[0];
  if (first?.leader === undefined) return undefined;
  const voters = run.voters.findLast(({ at }) => at <= first.from)?.voters ?? new Set<Member>();
  const replayedMembers = run.members.all.filter((member) => voters.has(member));
  if (!replayedMembers.includes(first.leader) || replayedMembers.length > LIMITS.machines) return undefined;
  const numbers = new Map(replayedMembers.map((member, i) => [member, i + 1]));
  const settings = settingsOf(run);
  const faults = faultsOf({ run, numbers, timeout: settings.timeout }, findings)
    .filter(({ at }) => at > first.from)
    .slice(0, MOST_FAULTS);
  if (faults.length === 0) return undefined;
  const timing = simulatedTimesOf(faults);
  const leaders = leadersIn(run, first, numbers);
  const options = [
    `voters: ${replayedMembers.length}`,
    ...settings.lines,
    `firstTimeouts: ${replayedMembers.map((member) => (member === first.leader ? settings.ticks : 2 * settings.ticks + 5)).join(' ')}`,
  ];
  const name = `${replayedMembers
    .map(({ label }) => label)
    .join(', ')
    .slice(0, 50)} ${isoTime(faults[0]?.at ?? 0).slice(0, 10)}`;
  let best: { readonly replay: Replay; readonly same: number } | undefined;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const made = readScenarioFile(fileOf(name, seed, options, faults, timing.times));
    if (!made.ok) return undefined;
    const { scenario, frames, beats, trouble } = runScenarioFile(made.file);
    if (trouble !== undefined) continue;
    const simulated = leadersOf(frames).map((node) => replayedMembers[node - 1]?.label ?? '');
    const same = commonPrefixLength(leaders, simulated);
    if (best !== undefined && same <= best.same) continue;
    const replay = {
      scenario,
      frame: Math.max(
        0,
        frames.findIndex(({ time }) => time >= BEFORE - SECOND),
      ),
      faults: faultsAt(faults, beats),
      members: replayedMembers.map(({ label }) => label),
      leaders,
      simulated,
      isShortened: timing.isShortened,
    };
    best = { replay, same };
    if (same === leaders.length && simulated.length === same) break;
  }
  return best?.replay;
}

/** Returns the simulated time of each fault. Long gaps between faults are shortened. */
function simulatedTimesOf(faults: readonly Fault[]): { readonly times: readonly Micros[]; readonly isShortened: boolean } {
  let isShortened = false;
  let time = BEFORE;
  const times = faults.map(({ at }, i) => {
    const gap = at - (faults[i - 1]?.at ?? at);
    isShortened ||= gap > MAX_GAP;
    time += Math.min(gap, MAX_GAP);
    return Math.round(time);
  });
  return { times, isShortened };
}

function fileOf(name: string, seed: number, options: readonly string[], faults: readonly Fault[], times: readonly Micros[]): string {
  const steps = faults.flatMap(({ commands }, i) => [`at ${times[i]}us: beat "${i}": ${i}`, ...commands]);
  const end = (times.at(-1) ?? 0) + AFTER;
  return [
    `scenario: ${JSON.stringify(name)}`,
    `seed: ${seed}`,
    'cluster:',
    ...options.map((option) => `  ${option}`),
    'steps:',
    ...steps.map((step) => `  ${step}`),
    `  at ${end}us: expect safe`,
  ].join('\n');
}

function faultsAt(faults: readonly Fault[], beats: readonly Beat[]): readonly ReplayedFault[] {
  return faults.map(({ at, type, members }, i) => {
    return { frame: beats[i]?.frame ?? 0, at, type, members: members.map(({ label }) => label) };
  });
}

/** Returns the cluster's settings as the members logged them, or else etcd's defaults. */
function settingsOf(run: ObservedRun) {
  const all = written(run, 'settings').map(({ fact }) => fact.settings);
  // A truncated line gives a heartbeat interval of 0.
  const heartbeat = all.find((each) => each.heartbeat)?.heartbeat || 100 * MILLISECOND;
  const timeout = run.electionTimeout;
  const asked = written(run, 'asked').some(({ fact }) => fact.pre);
  const preVote = all.find((each) => each.preVote !== undefined)?.preVote ?? asked;
  const ticks = Math.max(2, Math.round(timeout / heartbeat));
  const lines = [
    `tick: ${heartbeat}us`,
    `electionTick: ${ticks}`,
    'heartbeatTick: 1',
    `preVote: ${preVote ? 'on' : 'off'}`,
    'checkQuorum: on',
    'latency: 1ms',
    'jitter: 1ms',
  ];
  return { timeout, ticks, lines };
}

function leadersIn(run: ObservedRun, { from, leader }: LeaderPeriod, numbers: ReadonlyMap<Member, number>): readonly string[] {
  const before = run.elections.findLast(({ at }) => at <= from + SECOND);
  // The first leader may have been elected before the logs begin.
  const first = before === undefined && leader !== undefined ? [leader.label] : [];
  const elected = run.elections
    .filter((election) => (election === before || election.at > from + SECOND) && numbers.has(election.winner))
    .map(({ winner }) => winner.label);
  return [...first, ...elected];
}

function leadersOf(frames: readonly Frame[]): readonly number[] {
  const leaders: number[] = [];
  let term = 0;
  for (const frame of frames) {
    const leader = leaderOf(frame);
    if (leader === undefined || leader.term <= term) continue;
    term = leader.term;
    leaders.push(leader.id);
  }
  return leaders;
}

function commonPrefixLength(some: readonly string[], others: readonly string[]): number {
  const different = some.findIndex((one, i) => one !== others[i]);
  return different < 0 ? some.length : different;
}
