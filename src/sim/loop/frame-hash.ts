/** Computes the hash of a run up to a frame. It is a 53-bit integer that combines two 32-bit hashes. */

import type { NodeOutput } from '#node';
import type { Frame, FrameEvent, NodeView } from '../frame.ts';
import { chain, finish, mix, mixMessage, mixText } from '../hash.ts';
import { storedFlights } from '../network/flight-list.ts';
import { nodeOf } from '../role.ts';
import type { SimEvent } from '../world-types.ts';

const EVENTS: Record<FrameEvent['type'], number> = {
  origin: 0,
  boot: 1,
  timer: 2,
  deliver: 3,
  stored: 4,
  'call-timeout': 5,
  feedback: 6,
  command: 7,
  retry: 8,
  elsewhere: 9,
  line: 10,
};
const STATES = { StateFollower: 0, StatePreCandidate: 1, StateCandidate: 2, StateLeader: 3 } as const;
const HEALTH = { up: 0, down: 1, stopped: 2 } as const;

/**
 * Extends the previous frame's hash with the event, the node's new state, and the messages, storage work and responses that it produced.
 * `frameCount` includes this frame.
 */
export function hashFrame(previous: number, event: SimEvent, output: NodeOutput | undefined, frame: Frame, frameCount: number): number {
  const low = previous | 0;
  let h = mix(mix(low, Math.floor(previous / 4_294_967_296)), frameCount);
  h = mix(mix(h, event.time), event.node);
  h = mix(h, EVENTS[event.event.type]);
  if (event.event.type === 'deliver') h = mix(h, event.event.flight.id);
  if (event.event.type === 'command') h = mixText(h, JSON.stringify(withSortedKeys(event.event.command)));
  if (output !== undefined) h = mixOutput(h, output, nodeOf(frame.nodes, event.node));
  h = mix(mix(h, storedFlights(frame).length), frame.links.length);
  // A second hash supplies the high bits, which makes collisions less likely.
  const high = finish(mix(h, low ^ 0x5bd1_e995)) & 0x1f_ffff;
  return high * 4_294_967_296 + (finish(h) >>> 0);
}

/** Extends the previous hash of a Multi-Raft run with the frames of the regions that took a step. */
export function hashTogether(previous: number, frames: readonly Frame[]): number {
  let h = mix(previous | 0, Math.floor(previous / 4_294_967_296));
  for (const { hash } of frames) h = mix(mix(h, hash | 0), Math.floor(hash / 4_294_967_296));
  return (finish(mix(h, previous | 0)) & 0x1f_ffff) * 4_294_967_296 + (finish(h) >>> 0);
}

function mixOutput(hash: number, output: NodeOutput, view: NodeView | undefined): number {
  const { node } = output;
  let h = mix(mix(hash, HEALTH[node.health]), STATES[node.state]);
  h = mix(mix(mix(h, node.term), node.vote), node.lead);
  h = mix(mix(mix(h, node.commit), node.applied), node.stable);
  h = mix(mix(mix(h, node.electionElapsed), node.heartbeatElapsed), node.electionTimeout);
  h = mix(mix(h, output.wakeIn), view?.log.length ?? 0);
  if (node.log !== undefined) {
    h = mix(mix(h, node.log.from), node.log.snapshot.index);
    for (const entry of node.log.entries) h = chain(h, entry);
  }
  for (const message of output.messages) h = mixMessage(h, message);
  for (const work of output.work) h = mix(mix(h, work.id), work.bytes);
  for (const answer of output.answers) h = mixText(mix(h, answer.call), JSON.stringify(answer.result));
  return h;
}

/** Sorts the keys of objects recursively, so that a command has the same hash whatever the order of its fields in a link or a file. */
function withSortedKeys(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(withSortedKeys);
  const ordered: Record<string, unknown> = {};
  for (const name of Object.keys(value).sort()) ordered[name] = withSortedKeys((value as Record<string, unknown>)[name]);
  return ordered;
}
