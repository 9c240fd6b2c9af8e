/** Reports the playback costs that frame-cost.ts measures. */
import { type Context, type Figure, figure } from './benchmark.ts';
import { measureFrames, measureInside, measureRegions } from './frame-cost.ts';
import type { PlaybackCost } from './playback.ts';

function figuresOf(label: string, { cpu, script, framesPerSecond, eventsPerSecond }: PlaybackCost): readonly Figure[] {
  return [
    figure(`${label}: CPU time per frame`, cpu, 'ms'),
    figure(`${label}: of which script`, script, 'ms'),
    figure(`${label}: frames`, framesPerSecond, '/s'),
    figure(`${label}: events`, eventsPerSecond, '/s'),
  ];
}

export async function benchmark({ root, dist, isSmoke }: Context): Promise<readonly Figure[]> {
  return [
    ...(await measureFrames(root, dist, isSmoke)).flatMap((cost) =>
      figuresOf(`${cost.nodes} nodes, ${cost.flights} messages in flight`, cost),
    ),
    ...figuresOf('16 regions on 4 nodes', await measureRegions(root, dist)),
    ...(await measureInside(root, dist, isSmoke)).flatMap((cost) => figuresOf(`inside a node, layout ${cost.layout}`, cost)),
  ];
}
