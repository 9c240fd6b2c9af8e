/** What a person could do next: one thing, by what the cluster is like now and by what this run has seen already. */
import type { Command, Frame, NodeView } from '#sim';
import { leaderOf } from '#sim';
import { reachOf } from '../network/reach.ts';
import type { Catalogue } from '../text/catalogue.ts';

/** The acts that are always on the stage. */
export type StageAct = 'write' | 'crash' | 'isolate' | 'partition' | 'heal' | 'restart';

export interface Suggestion {
  readonly act: StageAct | undefined;
  readonly text: string;
}

/** `done`: the commands of the run so far. */
export function suggestion({ story }: Catalogue, frame: Frame, done: readonly Command[]): Suggestion {
  const has = (...types: readonly Command['type'][]) => done.some(({ type }) => types.includes(type));
  const down = frame.nodes.find(isDown);
  const isCut = frame.links.some(({ cut }) => cut);
  const leader = leaderOf(frame);
  if (leader === undefined && down !== undefined) return { act: 'restart', text: story.try.restart(down.id) };
  if (isCut && !hasMajority(frame)) return { act: 'heal', text: story.try.healAll };
  if (isCut) return has('request') ? { act: 'heal', text: story.try.heal } : { act: 'write', text: story.try.write };
  if (leader === undefined) return { act: undefined, text: story.try.more };
  if (!has('crash')) return { act: 'crash', text: story.try.crash(leader.conf.voters.length) };
  if (!has('partition', 'topology', 'cut')) return { act: 'partition', text: story.try.partition };
  if (!has('request')) return { act: 'write', text: story.try.write };
  if (down !== undefined) return { act: 'restart', text: story.try.restart(down.id) };
  return { act: undefined, text: story.try.more };
}

/** Somebody can be elected, and can commit. */
function hasMajority(frame: Frame): boolean {
  return reachOf(frame).some(({ canLead }) => canLead);
}

/** What the button of an act says. */
export function actText({ story, views }: Catalogue, act: StageAct, { nodes }: Frame): string {
  if (act === 'isolate') return views.isolate;
  return act === 'restart' ? story.acts.restart(nodes.find(isDown)?.id ?? 0) : story.acts[act];
}

export function isDown({ health, incarnation, member }: NodeView): boolean {
  return health === 'down' && incarnation > 0 && member?.isGone !== true;
}

/** What is true while nothing is told: who leads, or why nobody does. */
export function stateText({ story }: Catalogue, frame: Frame): string {
  const leader = leaderOf(frame);
  if (leader !== undefined) {
    const canCommit = reachOf(frame).some(({ node, canLead }) => canLead && node === leader.id);
    return canCommit ? story.state.leads(leader.id) : story.state.leadsAlone(leader.id);
  }
  if (frame.nodes.every(({ vote }) => vote === 0)) return story.state.start;
  if (frame.nodes.every(({ health }) => health !== 'up')) return story.state.down;
  return hasMajority(frame) ? story.state.silence : story.state.noLeader;
}
