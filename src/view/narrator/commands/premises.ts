/** Says what holds at a set-up and matters for a prediction. */
import type { EntryId, NodeId, Term } from '#raft';
import { type Frame, type FrameNumber, isBlocked, lastIdOf, leaderOf, sitesAmong, wholeSites } from '#sim';
import { shapingLinks } from '../../network/partial.ts';
import { sidesOf } from '../../network/partition.ts';
import type { NarratedRun } from '../../step/run.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import type { GivenCommand } from '../range/command-scenes.ts';
import { networkSentences, shapesNetwork } from './situation.ts';

export type Premise =
  | { readonly type: 'leads' | 'stillLeads'; readonly node: NodeId; readonly term: Term }
  | { readonly type: 'best-logs' | 'down' | 'paused'; readonly nodes: readonly NodeId[] }
  /** `closed` has the smaller of two sides, or else each direction that is closed. */
  | { readonly type: 'network'; readonly closed: readonly (readonly NodeId[])[] };

/** Leaves out what `commands` are about to say. */
export function premisesAt(run: NarratedRun, step: FrameNumber, commands: readonly GivenCommand[] = []): readonly Premise[] {
  const frame = run.frame(step);
  const leader = leaderOf(frame);
  const isLed = leader?.health === 'up';
  const named = commands.flatMap(({ command }) =>
    command.type === 'crash' || command.type === 'restart' || command.type === 'pause' ? command.node : [],
  );
  const down = frame.nodes.filter(({ id, health, incarnation }) => health === 'down' && incarnation > 0 && !named.includes(id));
  const paused = frame.nodes.filter((node) => node.paused && !named.includes(node.id));
  const stale = frame.nodes.filter((node) => node !== leader && node.health === 'up' && node.state === 'StateLeader');
  const best = frame.nodes.filter(({ log }) => frame.nodes.every((other) => !isAhead(lastIdOf(other.log), lastIdOf(log))));
  const namesLogs = !isLed && run.setup().given !== undefined && best.length < frame.nodes.length;
  const premises: readonly (Premise | false)[] = [
    isLed && { type: 'leads', node: leader.id, term: leader.term },
    ...stale.map(({ id, term }): Premise => ({ type: 'stillLeads', node: id, term })),
    namesLogs && { type: 'best-logs', nodes: best.map(({ id }) => id) },
    down.length > 0 && { type: 'down', nodes: down.map(({ id }) => id) },
    paused.length > 0 && { type: 'paused', nodes: paused.map(({ id }) => id) },
    !commands.some(shapesNetwork) && { type: 'network', closed: closedIn(frame) },
  ];
  return premises.filter((premise) => premise !== false);
}

function closedIn({ nodes, links }: Frame): readonly (readonly NodeId[])[] {
  const closed = shapingLinks(nodes.length, links).filter(isBlocked);
  const [smaller = [], larger = []] = sidesOf(nodes.length, links).toSorted((a, b) => a.length - b.length);
  return closed.length === 2 * smaller.length * larger.length ? [smaller] : closed.map(({ from, to }) => [from, to]);
}

function isAhead(a: EntryId, b: EntryId): boolean {
  return a.term === b.term ? a.index > b.index : a.term > b.term;
}

/** Returns the premises that another run has too. */
export function sharedPremises(ours: readonly Premise[], theirs: readonly Premise[]): readonly Premise[] {
  return ours.filter((premise) => theirs.some((other) => JSON.stringify(other) === JSON.stringify(premise)));
}

/** By default, it words all premises of the step. */
export function stateSentences(
  run: NarratedRun,
  step: FrameNumber,
  text: Catalogue,
  premises: readonly Premise[] = premisesAt(run, step),
): readonly string[] {
  const { situation: words } = text;
  const frame = run.frame(step);
  return premises.flatMap((premise) => {
    if ('term' in premise) return words[premise.type](premise.node, premise.term);
    if (premise.type === 'network') return networkSentences(frame, run.setup(), text);
    if (premise.type === 'best-logs') return words.bestLogs(premise.nodes);
    if (premise.type === 'paused') return words.atNodes.pause(premise.nodes);
    const sites = wholeSites(sitesAmong(run.setup(), frame.nodes.length), premise.nodes);
    return sites ? text.sites.situation.down(sites) : words.down(premise.nodes);
  });
}
