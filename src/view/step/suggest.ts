/** What a person could do next: one thing, by what the cluster is like now and by what this run has seen already. */
import type { ClusterSetup, Command, Frame, NodeView } from '#sim';
import { DEFAULT_SETUP, leaderOf } from '#sim';
import { isRunning } from '../network/channels.ts';
import { leaderForecast, mayElect } from '../network/forecast.ts';
import { partitionGroups } from '../network/partition.ts';
import { missingVoters } from '../network/partition-text.ts';
import type { FirstPageCatalogue } from '../text/catalogue.ts';

/** The acts that are always on the stage. */
export type StageAct = 'write' | 'read' | 'crash' | 'isolate' | 'partition' | 'heal' | 'restart';

export interface Suggestion {
  readonly act: StageAct | undefined;
  readonly text: string;
}

/** `done`: the commands of the run so far. */
export function suggestion(
  text: FirstPageCatalogue,
  frame: Frame,
  done: readonly Command[],
  setup: ClusterSetup = DEFAULT_SETUP,
): Suggestion {
  const words = text.story.try;
  const has = (...types: readonly Command['type'][]) => done.some(({ type }) => types.includes(type));
  const down = frame.nodes.find(isDown);
  const leader = leaderOf(frame);
  if (frame.links.some(({ cut }) => cut)) return duringPartition(text, frame, setup, has('request', 'write-every'));
  if (down !== undefined) return { act: 'restart', text: words.restart(down.id) };
  if (leader === undefined) return { act: undefined, text: words.more };
  if (!has('crash')) return { act: 'crash', text: words.crash(leader.conf.voters.length) };
  if (partitionGroups(frame, setup)[0]?.canCommit !== true) return { act: undefined, text: words.more };
  if (!has('partition', 'topology', 'cut')) return { act: 'partition', text: words.partition };
  return has('request', 'write-every') ? { act: undefined, text: words.more } : { act: 'write', text: words.write };
}

function duringPartition({ story }: FirstPageCatalogue, frame: Frame, setup: ClusterSetup, hasWritten: boolean): Suggestion {
  const sides = partitionGroups(frame, setup);
  const down = frame.nodes.find(isDown);
  const isCertain = sides.every(({ obstacle }) => obstacle?.isCertain !== false);
  if (sides.some(({ canCommit }) => canCommit)) {
    if (!hasWritten) return { act: 'write', text: story.try.write };
    const isOneSide = isCertain && sides.length > 1 && sides.filter(({ canCommit }) => canCommit).length === 1;
    return { act: 'heal', text: isOneSide ? story.try.heal : story.try.healLinks };
  }
  const lacksMajority = sides.every(({ quorum }) => !quorum.reached);
  if (down !== undefined && lacksMajority && sides.some(({ nodes }) => missingVoters(frame, nodes).includes(down.id))) {
    return { act: 'restart', text: story.try.restartForMajority(down.id) };
  }
  if (down !== undefined && leaderOf(frame) === undefined) return { act: 'restart', text: story.try.restart(down.id) };
  return { act: 'heal', text: isCertain && lacksMajority ? story.try.healAll : story.try.healLinks };
}

/** What the button of an act says. */
export function actText({ story, views }: FirstPageCatalogue, act: StageAct, { nodes }: Frame): string {
  if (act === 'isolate') return views.isolate;
  if (act !== 'restart') return story.acts[act];
  const down = nodes.find(isDown);
  return down === undefined ? views.restartCrashed : story.acts.restart(down.id);
}

/** The node has crashed and can be restarted. */
export function isDown({ health, incarnation, member, faults }: NodeView): boolean {
  return health === 'down' && incarnation > 0 && member?.isGone !== true && !faults.lost;
}

/** The headline between events: which node is the leader, or why there is none. */
export function stateText({ story: { state } }: FirstPageCatalogue, frame: Frame, setup: ClusterSetup = DEFAULT_SETUP): string {
  const { nodes } = frame;
  const leader = leaderOf(frame);
  if (leader !== undefined)
    return leaderForecast(frame, setup, leader) === 'cannot-commit' ? state.leadsAlone(leader.id) : state.leads(leader.id);
  // Given logs can have nodes that are down before the others start.
  if (frame.event.type === 'origin') return state.start;
  if (nodes.every(({ health }) => health !== 'up') && nodes.some(({ incarnation }) => incarnation > 0)) return state.down;
  if (nodes.every(({ vote }) => vote === 0)) return state.start;
  if (!mayElect(frame, setup)) return state.noLeader;
  return nodes.some((node) => isRunning(node) && node.promotable) ? state.silence : state.leaderless;
}
