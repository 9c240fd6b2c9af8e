/** Invites a newcomer to try something on a healthy cluster. What is wrong with any other is the subject of its outcome. */
import type { NodeId } from '#raft';
import { type Command, type Frame, leaderOf, type NodeView, type Site, type SiteSetup, siteCommands, sitesAmong } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { newcomersOf } from './configurations/newcomers.ts';

/** The commands that the stage offers at one press. */
export type StageAct = 'write' | 'read' | 'crash' | 'isolate' | 'partition' | 'heal' | 'restart' | 'join';

export interface Invitation {
  /** Undefined once the user has tried everything. */
  readonly act: StageAct | undefined;
  readonly text: string;
  /** Takes the place of `text` after the reason of a scene, which may have named the fault already. */
  readonly remedyOnly?: string;
  /** The course is offered before the user's first command, and after the last suggestion. */
  readonly offersCourse?: boolean;
  /** The act concerns a whole site, so its button has these words and commands. */
  readonly atSite?: { readonly label: string; readonly commands: readonly [Command, ...Command[]] };
}

/** Call it only if the frame's leader serves clients. `done`: the commands of the run so far. */
export function invitation({ story }: Catalogue, frame: Frame, done: readonly Command[]): Invitation {
  const words = story.try;
  const has = (...types: readonly Command['type'][]): boolean => done.some(({ type }) => types.includes(type));
  const down = frame.nodes.find(isDown);
  const write: Invitation | undefined = has('request', 'write-every') ? undefined : { act: 'write', text: words.write };
  if (frame.links.some(({ cut }) => cut)) return write ?? { act: 'heal', text: words.heal, remedyOnly: words.healNext };
  if (down !== undefined) return { act: 'restart', text: words.restart(down.id), remedyOnly: words.restartNext(down.id) };
  if (!has('crash')) return { act: 'crash', text: done.length === 0 ? words.crash : words.crashNext, offersCourse: done.length === 0 };
  if (frame.nodes.length > 1 && !has('partition', 'topology', 'cut')) return { act: 'isolate', text: words.isolate };
  return write ?? { act: undefined, text: words.more, offersCourse: true };
}

/** In a cluster with sites, an invitation to crash, cut off or restart concerns a whole site: the leader's, or one that is down. */
export function siteInvitation({ sites: words }: Catalogue, frame: Frame, setup: SiteSetup, idea: Invitation): Invitation {
  const { act } = idea;
  if (act !== 'crash' && act !== 'isolate' && act !== 'restart') return idea;
  const isMeant = ({ nodes }: Site): boolean =>
    act === 'restart' ? frame.nodes.every((node) => !nodes.includes(node.id) || isDown(node)) : nodes.includes(leaderOf(frame)?.id ?? 0);
  const site = sitesAmong(setup, frame.nodes.length).find(isMeant);
  const [first, ...others] = site === undefined ? [] : siteCommands(frame, act, site.nodes);
  if (site === undefined || first === undefined) return idea;
  const atSite = { label: words.command[act]([site.name]), commands: [first, ...others] as const };
  return {
    ...idea,
    text: words.invitation[act](site.name),
    atSite,
    ...(act === 'restart' && { remedyOnly: words.invitation.restartNext(site.name) }),
  };
}

/** Offers to make the latest new node a member. That needs a leader. */
export function joinInvitation({ events }: Catalogue, frame: Frame): Invitation | undefined {
  const newcomer = newcomersOf(frame).at(-1);
  if (newcomer === undefined || leaderOf(frame) === undefined) return undefined;
  return { act: 'join', text: events.notYetMember(newcomer) };
}

/** What the button of an act says. */
export function actText({ story, views, top }: Catalogue, act: StageAct, { nodes }: Frame): string {
  if (act === 'join') return top.command.addVoter;
  if (act === 'isolate') return views.isolate;
  if (act !== 'restart') return story.acts[act];
  const down = nodes.find(isDown);
  return down === undefined ? views.restartCrashed : story.acts.restart(down.id);
}

/** The node has crashed and can be restarted. */
export function isDown({ health, incarnation, member, faults }: NodeView): boolean {
  return health === 'down' && incarnation > 0 && member?.isGone !== true && !faults.lost;
}

/** Says that a node leads. Among several regions it names the frame's own, because the others have their own leaders. */
export function leaderText({ story: { state } }: Catalogue, { nodes, regions = [] }: Frame, leader: NodeId): string {
  const region = regions.length > 1 ? regions.findIndex((each) => each.nodes === nodes) + 1 : 0;
  return region === 0 ? state.leads(leader) : state.leadsRegion(leader, region);
}

/** The headline between events. It says which node leads, and makes no forecast. */
export function stateText(text: Catalogue, frame: Frame): string {
  const { state } = text.story;
  const { nodes } = frame;
  const leader = leaderOf(frame);
  const leaders = nodes.filter((node) => node.health === 'up' && node.state === 'StateLeader' && node.term === leader?.term);
  // Each etcd cluster counts its own terms.
  const isOneCluster = leaders.every(({ cluster }) => cluster === leader?.cluster);
  if (leaders.length > 1 && isOneCluster) return state.severalLead(leaders.length);
  if (leader !== undefined) return leaderText(text, frame, leader.id);
  // Given logs can have nodes that are down before the others start.
  if (frame.event.type === 'origin') return state.start;
  if (nodes.every(({ health }) => health !== 'up') && nodes.some(({ incarnation }) => incarnation > 0)) return state.down;
  if (nodes.every(({ vote }) => vote === 0)) return state.start;
  return nodes.some(({ health, paused, promotable }) => health === 'up' && !paused && promotable) ? state.silence : state.leaderless;
}
