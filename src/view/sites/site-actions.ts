/** What a user can do to a whole site. Each action gives ordinary commands. */
import type { NodeId } from '#raft';
import { type Command, type Frame, isRunning, leaderOf, SITE_VERBS, type SiteVerb, siteCommands } from '#sim';

export interface SiteAction {
  readonly type: SiteVerb | 'lead';
  readonly commands: readonly [Command, ...Command[]];
}

/** Omits the actions that would change nothing. `ids` are the nodes of the site. */
export function siteActions(frame: Frame, ids: readonly NodeId[]): readonly SiteAction[] {
  const all = [...SITE_VERBS.map((verb) => [verb, siteCommands(frame, verb, ids)] as const), ['lead', transferTo(frame, ids)] as const];
  return all.flatMap(([type, [first, ...rest]]) => (first === undefined ? [] : { type, commands: [first, ...rest] }));
}

function transferTo(frame: Frame, ids: readonly NodeId[]): readonly Command[] {
  const leader = leaderOf(frame);
  if (leader === undefined || ids.includes(leader.id)) return [];
  const successor = frame.nodes.find((node) => ids.includes(node.id) && isRunning(node) && leader.conf.voters.includes(node.id));
  return successor === undefined ? [] : [{ type: 'transfer-leader', node: leader.id, to: successor.id }];
}
