/** The Go channels between the parts of a node: their arrows, and which of them a substep uses. */

import type { Frame } from '#sim';
import type { CoreInput, SmallStep } from '../core/index.ts';
import { bottomOf, type Places, type Point, rightOf } from './places.ts';

const OF_CORE = ['propc', 'recvc', 'confc', 'tickc', 'readyc', 'advancec'] as const;
export const CHANNELS = ['proposeC', 'confChangeC', 'commitC', ...OF_CORE, 'stream', 'pipeline'] as const;
export type Channel = (typeof CHANNELS)[number];

/** In a stacked layout, the distances of the core's channels from the left edge. They leave room for the names. */
const STACKED_AT = [5, 51, 97, 143, 185, 235];

export interface ChannelArrow {
  readonly name: Channel;
  readonly from: Point;
  readonly to: Point;
  readonly label: Point;
  readonly anchor: 'start' | 'middle' | 'end';
}

export function channelArrows({ isStacked, stations: { api, store, loop, core } }: Places): readonly ChannelArrow[] {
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
    name: 'confChangeC',
    from: { x: rightOf(api), y: bottomOf(api) - 4 },
    to: { x: loop.x + 14, y: loop.y - 1 },
    label: { x: rightOf(api) + 14, y: (bottomOf(api) + loop.y) / 2 },
    anchor: 'end',
  };
  return [
    vertical('proposeC', store.x + (isStacked ? 3 : store.width * 0.25), bottomOf(store), loop.y),
    isStacked ? vertical('confChangeC', api.x + 5, bottomOf(api), loop.y) : diagonal,
    vertical('commitC', store.x + (isStacked ? 72 : store.width * 0.65), loop.y, bottomOf(store)),
    ...ofCore,
  ];
}

/** As in the library's node.go, proposals use propc wherever they come from, and confc carries only changes that are applied. */
export function usedChannels(step: SmallStep, { event }: Frame, inputs: readonly CoreInput[], isAsync: boolean): readonly Channel[] {
  const command = event.type === 'command' ? event.command.type : undefined;
  const message = step.flights[0]?.message.type;
  switch (step.kind) {
    case 'propose':
      if (inputs.some(({ name }) => name === 'MsgProp')) return ['proposeC', 'propc'];
      return inputs.some(({ name }) => name === 'MsgReadIndex') ? ['recvc'] : [];
    case 'arrive':
      return message === 'gRPC' ? [] : [message === 'MsgProp' ? 'propc' : 'recvc'];
    case 'order':
      if (command === 'conf-change') return ['confChangeC', 'propc'];
      return command === 'snapshot' ? [] : [command === 'split' ? 'propc' : 'recvc'];
    case 'report':
      return ['recvc'];
    case 'tick':
      return ['tickc'];
    case 'ready':
      return ['readyc'];
    case 'advance':
      return [isAsync ? 'recvc' : 'advancec'];
    case 'apply':
      return [step.facts.some(({ type }) => type === 'ConfApplied') ? 'confc' : 'commitC'];
    case 'install':
      return ['commitC'];
    default:
      return [];
  }
}
