/** The names that etcd's code gives to the lines of the picture, and where they stand. */
import { middleOf, type Places, type Point } from './places.ts';

export const CHANNELS = ['proposeC', 'confChangeC', 'commitC', 'propc', 'recvc', 'readyc', 'stream', 'pipeline'] as const;
export type Channel = (typeof CHANNELS)[number];

export interface ChannelLabel extends Point {
  readonly channels: readonly Channel[];
  readonly text: string;
  readonly width: number;
}

/** Pixels: a monospace letter, a line of text, and the distance from the labelled line. */
const LETTER = 7.3;
const LINE = 14;
const MARGIN = 9;

/** Returns the labels that fit. `x` is a label's left edge, `y` its middle. */
export function channelLabels({ roomy, stations: { api, store, loop, core, transport } }: Places): readonly ChannelLabel[] {
  const gap = loop.y - store.y - store.height;
  const label = (channels: readonly Channel[], arrow: string, side: 'left' | 'right', line: number, y: number): ChannelLabel => {
    const text = arrow + channels.join(' ');
    const width = text.length * LETTER;
    return { channels, text, width, x: side === 'left' ? line - MARGIN - width : line + MARGIN, y };
  };
  const [upper, lower] = [loop.y - gap / 2, core.y - gap / 2];
  const intoCore = label(['propc', 'recvc'], '↓', roomy ? 'left' : 'right', middleOf(core).x, lower);
  const labels = [
    label(['proposeC', 'confChangeC'], '↓', 'left', middleOf(store).x, upper),
    label(['commitC'], '↑', 'right', middleOf(store).x, upper),
    intoCore,
    label(['readyc'], '↑', 'right', Math.max(middleOf(core).x, intoCore.x + intoCore.width), lower),
    label(['stream'], '', 'left', middleOf(transport).x, loop.y - gap - 1.5 * LINE),
    label(['pipeline'], '', 'left', middleOf(transport).x, loop.y - gap - 0.5 * LINE),
  ];
  const loopEnd = loop.x + loop.width;
  const fits = ({ x, width }: ChannelLabel, i: number) => (i < 4 ? x >= api.x - MARGIN && x + width <= transport.x : x > loopEnd);
  return gap >= LINE ? labels.filter(fits) : [];
}
