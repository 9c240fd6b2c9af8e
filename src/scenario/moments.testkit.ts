/** Finds steps of a run by what they show, so that tests need no step numbers. */
import { runScenario, type Scenario } from '#scenario';
import type { Frame } from '#sim';

/** How many frames of a run are looked through: a few first, since most moments come soon. */
const FAR = [150, 600, 3_000];

export function firstStepWhere(scenario: Scenario, holds: (frame: Frame) => boolean): number {
  for (const far of FAR) {
    const found = runScenario(scenario, far).frames.find(holds);
    if (found !== undefined) return found.number;
  }
  throw new Error(`never seen in ${scenario.name}`);
}

/** Votes, or requests for them, are on their way. */
export function votesFly({ flights, nodes }: Frame): boolean {
  const votes = flights.filter(({ message }) => message.type === 'MsgVote' || message.type === 'MsgVoteResp').length;
  return nodes.some((node) => node.state === 'StateCandidate') && votes >= Math.min(3, nodes.length - 1);
}

/** Each side of a partition has a leader. */
export function twoLeadersApart({ links, nodes }: Frame): boolean {
  return links.some((link) => link.cut) && nodes.filter((node) => node.state === 'StateLeader').length > 1;
}

export function oneCrashed({ nodes }: Frame): boolean {
  return nodes.some((node) => node.health === 'down' && node.incarnation > 0) && nodes.some((node) => node.state === 'StateLeader');
}
