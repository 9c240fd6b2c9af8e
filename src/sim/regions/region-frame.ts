/** Presents a frame of many regions as the frame of one region, so that the views of a single Raft group can show that region. */

import type { Frame, FrameEvent } from '../frame.ts';
import { initialNodeView } from '../loop/machine.ts';
import { changeFrame, storedFlights, toFrame } from '../network/flight-list.ts';

const NO_FACTS: Frame['facts'] = [];

/** The fields of a frame that are the same for all regions. */
type Together = Pick<Frame, 'number' | 'time' | 'placement' | 'support'> & Required<Pick<Frame, 'regions' | 'keys'>>;

/** Returns the frame as the given region sees it. Region IDs count from 1. The frame of a single Raft group is returned unchanged. */
export function regionFrame(frame: Frame, region: number): Frame {
  if (!isOfMany(frame)) return frame;
  const own = frame.regions[region - 1] ?? emptyRegionFrame(frame);
  return seenFrom(own, frame, own.hash, frame.event);
}

function isOfMany(frame: Frame): frame is Frame & Together {
  return frame.regions !== undefined && frame.keys !== undefined;
}

/**
 * Combines `own`, a region's latest frame, with the fields that all regions share. `event` is used if no region had a turn in this frame.
 * This runs for every event, so it avoids spreading objects.
 */
export function seenFrom(own: Frame, together: Together, hash: number, event: FrameEvent = own.event): Frame {
  const { number, time, regions, keys, placement, support } = together;
  const isOwnTurn = own.number === number;
  const seen = toFrame({
    number,
    time,
    event: isOwnTurn ? own.event : elsewhere(together, event),
    nodes: own.nodes,
    flights: storedFlights(own),
    links: own.links,
    calls: own.calls,
    facts: isOwnTurn ? own.facts : NO_FACTS,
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

/** Returns the frame of a region that does not exist yet. */
function emptyRegionFrame({ nodes, links, hash }: Frame): Frame {
  const event = { type: 'origin' } as const;
  const none = { flights: [], calls: [], facts: NO_FACTS, violations: [] };
  return { number: 0, time: 0, event, nodes: nodes.map(({ id }) => initialNodeView(id)), links, hash, ...none };
}
