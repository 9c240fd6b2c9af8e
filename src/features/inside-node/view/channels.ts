/** The Go channels between the parts of a node: their arrows, and which of them a substep uses. */

import type { ClusterSetup, Frame } from '#sim';
import { type CoreInput, isExitOfRaftexample, type Substep } from '../core/index.ts';
import { bottomOf, type Places, type Point, rightOf } from './places.ts';
import { type NodeProgram, programOf, UPPER_CHANNELS } from './program.ts';

const OF_CORE = ['propc', 'recvc', 'confc', 'tickc', 'readyc', 'advancec'] as const;
/** The channels and connections that Source lists. */
export const CHANNELS = ['proposeC', 'confChangeC', 'commitC', 'errorC', 'stopc', 'applyc', ...OF_CORE, 'stream', 'pipeline'] as const;
export type Channel = (typeof CHANNELS)[number] | 'Propose' | 'ConfChange' | 'apply';

/** In a stacked layout, the distances of the core's channels from the left edge. They leave room for the names. */
const STACKED_AT = [4, 48, 90, 132, 170, 218];

export interface ChannelArrow {
  readonly name: Channel;
  readonly from: Point;
  readonly to: Point;
  readonly label: Point;
  readonly anchor: 'start' | 'middle' | 'end';
}

/** `used`: the channels of the substep. errorC is drawn only when it is closed, in the place of proposeC. */
export function channelArrows(places: Places, program: NodeProgram, used: readonly Channel[]): readonly ChannelArrow[] {
  const { isStacked } = places;
  const { api, store, loop, core } = places.stations;
  const names = UPPER_CHANNELS[program];
  const vertical = (name: Channel, x: number, from: number, to: number): ChannelArrow => ({
    name,
    from: { x, y: from },
    to: { x, y: to },
    label: { x: x + 6, y: (from + to) / 2 },
    anchor: 'start',
  });
  const ofCore = OF_CORE.map((name, i): ChannelArrow => {
    const y = core.y + ((i + 0.85) * core.height) / (OF_CORE.length + 0.1);
    const label = { x: (rightOf(core) + loop.x) / 2 + 2, y: y - 8 };
    const arrow: ChannelArrow = isStacked
      ? vertical(name, loop.x + (STACKED_AT[i] ?? 0), bottomOf(loop), core.y)
      : { name, from: { x: loop.x, y }, to: { x: rightOf(core), y }, label, anchor: 'middle' };
    return name === 'readyc' ? { ...arrow, from: arrow.to, to: arrow.from } : arrow;
  });
  const diagonal: ChannelArrow = {
    name: names.change,
    from: { x: rightOf(api), y: bottomOf(api) - 4 },
    to: { x: loop.x + 14, y: loop.y - 1 },
    label: { x: rightOf(api) + 14, y: (bottomOf(api) + loop.y) / 2 },
    anchor: 'end',
  };
  const left = store.x + (isStacked ? 3 : store.width * 0.25);
  const fromApi = isStacked ? vertical(names.change, api.x + 5, bottomOf(api), loop.y) : diagonal;
  const toStore = vertical(names.apply, store.x + (isStacked ? 72 : store.width * 0.65), loop.y, bottomOf(store));
  // In the etcd server, a write reaches the store only after its commit. The API proposes it, as it does a change.
  if (program === 'etcd') return [{ ...fromApi, name: used.includes(names.change) ? names.change : names.propose }, toStore, ...ofCore];
  return [
    used.includes('errorC') ? vertical('errorC', left, loop.y, bottomOf(store)) : vertical(names.propose, left, bottomOf(store), loop.y),
    fromApi,
    toStore,
    ...ofCore,
  ];
}

/** As in the library's node.go, proposals use propc wherever they come from, and confc carries only changes that are applied. */
export function usedChannels(step: Substep, frame: Frame, inputs: readonly CoreInput[], setup: ClusterSetup): readonly Channel[] {
  const { event } = frame;
  const program = programOf(setup);
  const names = UPPER_CHANNELS[program];
  const command = event.type === 'command' ? event.command.type : undefined;
  const message = step.flights[0]?.message.type;
  const [fact] = step.facts;
  // A held proposal has not passed propc, and one that waits behind another has passed nothing.
  if (fact?.type === 'ProposalHeld' && (step.kind === 'arrive' || frame.http?.status === 0)) return [];
  if (fact?.type === 'ProposalHeld') return [step.kind === 'order' ? names.change : names.propose];
  if (fact?.type === 'ProposalsReleased') return ['propc'];
  switch (step.kind) {
    case 'propose':
      if (inputs.some(({ name }) => name === 'MsgProp')) return [names.propose, 'propc'];
      return inputs.some(({ name }) => name === 'MsgReadIndex') ? ['recvc'] : [];
    case 'arrive':
      return message === 'gRPC' ? [] : [message === 'MsgProp' ? 'propc' : 'recvc'];
    case 'order':
      if (command === 'conf-change') return [names.change, 'propc'];
      return command === 'snapshot' ? [] : [command === 'split' ? 'propc' : 'recvc'];
    case 'report':
      return ['recvc'];
    case 'tick':
      return ['tickc'];
    case 'ready':
      return ['readyc'];
    case 'advance':
      return [setup.asyncStorageWrites ? 'recvc' : 'advancec'];
    case 'apply':
      return applyChannels(step, program);
    case 'install':
      return [names.apply];
    case 'stop':
      return step.facts.some(isExitOfRaftexample) ? ['commitC', 'errorC'] : [];
    default:
      return [];
  }
}

/** The etcd server passes every committed entry through applyc. raftexample passes only writes through commitC. */
function applyChannels({ facts }: Substep, program: NodeProgram): readonly Channel[] {
  const isChange = facts.some(({ type }) => type === 'ConfApplied');
  if (program === 'etcd') return isChange ? ['applyc', 'confc'] : ['applyc'];
  if (isChange) return ['confc'];
  if (program === 'plain') return ['apply'];
  return facts.some(({ type }) => type === 'Applied') ? ['commitC'] : [];
}
