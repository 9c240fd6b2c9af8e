import { type Command, type Frame, type FrameNumber, nodeOf, regionFrame, type SiteSetup, sitesAmong, wholeSites } from '#sim';
import { commandName, onOneLine } from '../../log/cell-text.ts';
import { changedSettings } from '../../network/link-change.ts';
import { sidesOf } from '../../network/partition.ts';
import { shapeParts } from '../../network/shape.ts';
import { commandText } from '../../step/commands.ts';
import { contextOf } from '../../step/context.ts';
import { isPlainWrite } from '../../step/entry-names.ts';
import type { NarratedRun } from '../../step/run.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import type { GivenCommand } from '../range/command-scenes.ts';
import { joinedSide } from './joined-side.ts';
import { siteActionOf } from './site-action.ts';

type Group = [GivenCommand, ...GivenCommand[]];

const SHAPES_NETWORK: ReadonlySet<Command['type']> = new Set(['cut', 'heal', 'partition', 'topology', 'heal-all'] as const);
/** Consecutive commands of these types share a sentence. */
const GROUPED: ReadonlySet<Command['type']> = new Set(['crash', 'restart', 'pause', 'resume', 'drop', 'add-machine'] as const);
const MOST_SENTENCES = 4;

export const shapesNetwork = ({ command }: GivenCommand): boolean => SHAPES_NETWORK.has(command.type);

/** A file's first commands can precede the start of the nodes, which a picture needs. */
export function afterBoots(run: NarratedRun, step: FrameNumber): FrameNumber {
  const isFirstBoot = ({ event, time }: Frame): boolean => event.type === 'boot' && time === 0;
  let last = step;
  while (last < (run.ownCommands?.head() ?? 0) && isFirstBoot(run.frame(last + 1))) last += 1;
  return last;
}

/** Says who can reach whom, whichever commands have brought that about. The list is empty if no link is closed. */
export function networkSentences(frame: Frame, setup: SiteSetup, text: Catalogue): readonly string[] {
  const { situation: words } = text;
  const { cutOff = [], shape } = shapeParts(text, frame) ?? {};
  if (shape !== undefined)
    return cutOff.length > 0 ? [words.cutOff(cutOff), words.amongRest(shape)] : [text.summary.headline.sentence([shape])];
  const sides = sidesOf(frame.nodes.length, frame.links).toSorted((a, b) => a.length - b.length);
  if (sides.length < 2) return [];
  if (sides.length > 2) return [words.sides(sides.length)];
  const apart = twoSitesApart(frame, setup, text);
  if (apart !== undefined) return [apart];
  const names = wholeSites(sitesAmong(setup, frame.nodes.length), sides[0] ?? []);
  return [names ? text.sites.situation.cutOff(names) : words.cutOff(sides[0] ?? [])];
}

/** Tells commands in the present tense. Consecutive commands that shape the network are told by their result. */
export function commandSentences(
  run: NarratedRun,
  commands: readonly GivenCommand[],
  text: Catalogue,
  most: number = MOST_SENTENCES,
): readonly string[] {
  const groups: Group[] = [];
  for (const given of commands) {
    const group = groups.at(-1);
    if (group !== undefined && groupKey(run, group[0]) === groupKey(run, given)) group.push(given);
    else groups.push([given]);
  }
  const told = groups.slice(0, most).flatMap((group) => groupSentences(run, group, text));
  const untold = groups.slice(most).flat().length;
  return untold > 0 ? [...told, text.situation.more(untold)] : told;
}

function groupKey(run: NarratedRun, given: GivenCommand): string {
  const { command, frame } = given;
  // The result of a heal would hide the cut before it.
  if (shapesNetwork(given)) return command.type === 'heal-all' ? command.type : 'network';
  if (command.type === 'request' && isPlainWrite(command.op)) return `put ${command.node}`;
  const { facts, time } = run.frame(frame);
  const campaigns = facts.some(({ type }) => type === 'BecameCandidate' || type === 'BecamePreCandidate');
  if (command.type === 'campaign' && campaigns) return `campaign ${time}`;
  return GROUPED.has(command.type) ? command.type : `${frame}`;
}

function groupSentences(run: NarratedRun, group: Group, text: Catalogue): readonly string[] {
  const ofLinks = shapesNetwork(group[0]) ? linksSentence(run, group, text) : undefined;
  if (ofLinks !== undefined) return [ofLinks];
  const action = siteActionOf(run, group);
  if (action !== undefined) return [text.sites.situation[action.verb === 'isolate' ? 'cutOff' : action.verb](action.names)];
  if (!shapesNetwork(group[0])) return [groupSentence(run, group, text)];
  const sentences = networkSentences(run.frame(afterBoots(run, (group.at(-1) ?? group[0]).frame)), run.setup(), text);
  return sentences.length > 0 ? sentences : [text.situation.healed];
}

/** Returns undefined if the resulting network tells best what the commands have done. */
function linksSentence(run: NarratedRun, group: Group, text: Catalogue): string | undefined {
  const [{ command, frame }] = group;
  const [before, after] = [frame - 1, (group.at(-1) ?? group[0]).frame].map((step) => run.frame(step)) as [Frame, Frame];
  if (group.length === 1 && command.type === 'cut' && command.both && after.nodes.length > 2 && !before.links.some(({ cut }) => cut))
    return text.situation.linkCut(Math.min(command.from, command.to), Math.max(command.from, command.to));
  const joined = joinedSide(before, after);
  return joined === undefined ? twoSitesApart(after, run.setup(), text) : text.situation.joined(joined);
}

/** Neither of two sites is cut off from "the others". */
function twoSitesApart({ nodes, links }: Frame, setup: SiteSetup, text: Catalogue): string | undefined {
  const sites = sitesAmong(setup, nodes.length);
  const sides = sites.length === 2 ? sidesOf(nodes.length, links) : [];
  const names = sides.flatMap((side) => wholeSites(sites, side) ?? []);
  const isClean = links.filter(({ cut }) => cut).length === 2 * (sides[0]?.length ?? 0) * (sides[1]?.length ?? 0);
  return sides.length === 2 && names.length === 2 && isClean ? text.sites.situation.apart(names) : undefined;
}

function groupSentence(run: NarratedRun, group: Group, text: Catalogue): string {
  const { situation: words } = text;
  const [{ command, frame }] = group;
  const [after, before] = [frame, frame - 1].map((step) => regionFrame(run.frame(step), command.region ?? 1)) as [Frame, Frame];
  const ids = [...new Set(group.flatMap((each) => ('node' in each.command ? each.command.node : [])))].sort((a, b) => a - b);
  const isLeader = ids.length === 1 && nodeOf(before.nodes, ids[0] ?? 0)?.state === 'StateLeader';
  const ordinary = (): string => commandText(contextOf(after, before, text, run.setup()), command);
  // A command without effect, such as the crash of a node that is down, must not be told as if it had one. A request has its own result.
  if (after.event.type === 'command' && after.event.note !== undefined && group.length === 1 && !isRequestToAbsentNode(command, before)) {
    return text.screen.sentences([ordinary(), text.events.note[after.event.note]]);
  }
  switch (command.type) {
    case 'request': {
      if (command.op.type === 'get') return words[command.op.local ? 'readLocally' : 'read'](onOneLine(command.op.key), command.node);
      if (!isPlainWrite(command.op)) return ordinary();
      const names = group.flatMap((each) => (each.command.type === 'request' ? commandName(text, each.command.op) : []));
      return words.write(names, command.node);
    }
    case 'crash':
      return isLeader ? words.leaderCrashes(command.node) : words.atNodes.crash(ids);
    case 'timeout':
    case 'campaign':
      if (after.facts.some(({ type }) => type === 'Unpromotable' || type === 'CampaignBlocked')) return words.askedToCampaign(command.node);
      return isLeader ? ordinary() : words.atNodes[command.type](ids);
    case 'restart':
    case 'pause':
    case 'resume':
      return words.atNodes[command.type](ids);
    case 'add-machine':
      return group.length > 1 ? words.atNodes.start(group.map((each) => run.frame(each.frame).nodes.length)) : ordinary();
    case 'link': {
      const { type, from, to, both, latency, ...others } = changedSettings(command, before, run.setup());
      const isAlone = latency !== undefined && Object.values(others).every((setting) => setting === undefined);
      return isAlone ? words.latency(both ? Math.min(from, to) : from, both ? Math.max(from, to) : to, both, latency) : ordinary();
    }
    case 'drop':
      return group.length > 1 ? words.dropped(group.length) : ordinary();
    default:
      return ordinary();
  }
}

function isRequestToAbsentNode(command: Command, { nodes }: Frame): boolean {
  const node = command.type === 'request' ? nodeOf(nodes, command.node) : undefined;
  return node !== undefined && (node.health === 'down' || node.paused);
}
