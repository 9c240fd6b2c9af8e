/** Commands that change links and messages in flight. */
import { assertNever, type NodeId } from '#raft';
import type { Command, Filter, FrameNumber, VirtualTime } from '../command.ts';
import { type CommandWith, hasScope } from '../command-table.ts';
import { pairKey } from '../pair-key.ts';
import type { ClusterSetup } from '../setup.ts';
import type { LinkChange, Way, WaysChanged } from './links.ts';
import type { Network } from './network.ts';
import { NO_FILTER, standardLink } from './network.ts';

/** Does nothing for commands that are not the network's. `machines`: ids are 1..machines. */
export function applyToNetwork(
  command: Command,
  network: Network,
  setup: ClusterSetup,
  machines: number,
  now: VirtualTime,
  frame: FrameNumber,
): void {
  if (hasScope(command, 'message')) return changeFlight(network, command, now, frame);
  switch (command.type) {
    case 'hold-all':
      network.holdsAll = command.on;
      break;
    case 'filter-all':
      network.filterOfAll = command;
      break;
    case 'heal-all':
      network.holdsAll = false;
      network.filterOfAll = NO_FILTER;
      break;
    default:
      break;
  }
  network.change([command, machines], now, () => linksOf(command, network, setup, machines));
}

/** What the command changes on links; nothing for other commands. */
function linksOf(command: Command, network: Network, setup: ClusterSetup, machines: number): readonly WaysChanged[] {
  if (!hasScope(command, 'links')) return [];
  switch (command.type) {
    case 'cut':
    case 'heal':
      return [[waysBetween(command), { cut: command.type === 'cut' }]];
    case 'link':
      return [[waysBetween(command), linkChange(command)]];
    case 'filter':
      return [[waysBetween(command), filterChange(command)]];
    case 'filter-all':
      return [[waysOf(machines), filterChange(command)]];
    case 'partition':
      return partition(network, command.groups, machines);
    case 'topology':
      return topology(network, command.cut, machines);
    case 'hold-all':
      return [held(network, command.on, machines)];
    case 'heal-all':
      // Every link is again as the cluster was set up.
      return [[network.changedLinks.map(({ from, to }): Way => [from, to]), standardLink(setup)]];
    default:
      return assertNever(command);
  }
}

interface Ends {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly both: boolean;
}

function waysBetween({ from, to, both }: Ends): readonly Way[] {
  return both
    ? [
        [from, to],
        [to, from],
      ]
    : [[from, to]];
}

function linkChange(command: Command & { type: 'link' }): LinkChange {
  const { latency, jitter, loss, duplicate, reorder, hold } = command;
  return Object.fromEntries(Object.entries({ latency, jitter, loss, duplicate, reorder, hold }).filter(([, value]) => value !== undefined));
}

function filterChange({ drop, hold }: Filter): LinkChange {
  return { drops: drop.length === 0 ? NO_FILTER.drop : drop, holds: hold.length === 0 ? NO_FILTER.hold : hold };
}

function partition(network: Network, groups: readonly (readonly NodeId[])[], machines: number): readonly WaysChanged[] {
  // A bit for each group. A node that is named twice is on both sides: a bridge.
  const sides = new Map<NodeId, bigint>();
  for (const [i, group] of groups.entries()) {
    for (const node of group) sides.set(node, (sides.get(node) ?? 0n) | (1n << BigInt(i)));
  }
  return cutExactly(network, (from, to) => ((sides.get(from) ?? 0n) & (sides.get(to) ?? 0n)) === 0n, machines);
}

function topology(network: Network, ways: readonly Way[], machines: number): readonly WaysChanged[] {
  const cut = new Set(ways.map(([from, to]) => pairKey(from, to)));
  return cutExactly(network, (from, to) => cut.has(pairKey(from, to)), machines);
}

/** Every way is cut or open as `isCut` says. */
function cutExactly(network: Network, isCut: (from: NodeId, to: NodeId) => boolean, machines: number): readonly WaysChanged[] {
  const wrong = waysOf(machines).filter(([from, to]) => network.on(from, to).cut !== isCut(from, to));
  return [
    [wrong.filter(([from, to]) => isCut(from, to)), { cut: true }],
    [wrong.filter(([from, to]) => !isCut(from, to)), { cut: false }],
  ];
}

/** Whatever is sent from now on waits for a person, on every link; or no longer, and what was held so goes on. */
function held(network: Network, on: boolean, machines: number): WaysChanged {
  return [waysOf(machines).filter(([from, to]) => network.on(from, to).hold !== on), { hold: on }];
}

/** A machine has joined: its links are held and filtered too while all are. */
export function joinNetwork(network: Network, machines: number, now: VirtualTime): void {
  const { holdsAll, filterOfAll } = network;
  network.change(['join', machines, holdsAll, filterOfAll], now, () => {
    const ways = waysOf(machines).filter((way) => way.includes(machines));
    const filtered: readonly WaysChanged[] = filterOfAll === NO_FILTER ? [] : [[ways, filterChange(filterOfAll)]];
    return holdsAll ? [held(network, true, machines), ...filtered] : filtered;
  });
}

function waysOf(machines: number): readonly Way[] {
  const ids = Array.from({ length: machines }, (_, i) => i + 1);
  return ids.flatMap((from) => ids.filter((to) => to !== from).map((to): Way => [from, to]));
}

function changeFlight(network: Network, command: CommandWith<{ scope: 'message' }>, now: VirtualTime, frame: FrameNumber): void {
  const flight = network.find(command.message);
  if (flight === undefined) return;
  switch (command.type) {
    case 'drop':
      return network.lose(flight, 'dropped', now);
    case 'hold':
      return network.hold(flight, now);
    case 'release':
      // It goes on from where it was stopped.
      return network.schedule(flight, Math.max(now + 1, flight.due), now);
    case 'deliver':
      return network.schedule(flight, now, now);
    case 'delay':
      return network.schedule(flight, Math.max(now, flight.due) + command.micros, now);
    case 'duplicate':
      return network.duplicate(flight, now, frame);
    default:
      command satisfies never;
  }
}
