/** A frame of many groups, as one of them sees it: then every view of one group is a view of that one. */

import type { Frame, FrameEvent } from '../frame.ts';
import { unborn } from '../loop/machine.ts';
import { changeFrame, storedFlights, toFrame } from '../network/flight-list.ts';

const NO_FACTS: Frame['facts'] = [];

/** What is the same for all of them. */
type Together = Pick<Frame, 'number' | 'time' | 'placement' | 'support'> & Required<Pick<Frame, 'regions' | 'keys'>>;

/** `region` counts from 1. The very same object where there is one group. */
export function regionFrame(frame: Frame, region: number): Frame {
  if (!isOfMany(frame)) return frame;
  const own = frame.regions[region - 1] ?? before(frame);
  return seenFrom(own, frame, own.hash, frame.event);
}

function isOfMany(frame: Frame): frame is Frame & Together {
  return frame.regions !== undefined && frame.keys !== undefined;
}

/** `own`: the newest frame of a region; `event`: what happened, if it was in none of them. Made for every event: no object is spread that need not be. */
export function seenFrom(own: Frame, together: Together, hash: number, event: FrameEvent = own.event): Frame {
  const { number, time, regions, keys, placement, support } = together;
  const isIts = own.number === number;
  const seen = toFrame({
    number,
    time,
    event: isIts ? own.event : elsewhere(together, event),
    nodes: own.nodes,
    flights: storedFlights(own),
    links: own.links,
    calls: own.calls,
    facts: isIts ? own.facts : NO_FACTS,
    violations: own.violations,
    hash,
    regions,
    keys,
  });
  return placement === undefined && support === undefined
    ? seen
    : changeFrame(seen, { ...(placement && { placement }), ...(support && { support }) });
}

function elsewhere({ number, regions }: Together, otherwise: FrameEvent): FrameEvent {
  const acted = regions.findIndex((each) => each.number === number);
  const event = regions[acted]?.event ?? otherwise;
  return { type: 'elsewhere', node: 0, region: acted + 1, on: 'node' in event ? event.node : 0 };
}

/** Nothing of it is there yet. */
function before({ nodes, links, hash }: Frame): Frame {
  const event = { type: 'origin' } as const;
  const none = { flights: [], calls: [], facts: NO_FACTS, violations: [] };
  return { number: 0, time: 0, event, nodes: nodes.map(({ id }) => unborn(id)), links, hash, ...none };
}
