/**
 * The whole state as text, equal to the picture: what just happened, what is next, every node, every message, the network, clients, safety.
 * Nested lines under headings; the screen adds nothing to them.
 */

import type { ClusterSetup, Frame, Upcoming, VirtualTime } from '#sim';
import { leaderOf } from '#sim';
import { type LinkFault, linkFaultsOf } from '../faults/link-faults.ts';
import { namedType } from '../frame/looks.ts';
import { opText, resultText } from '../log/request-text.ts';
import { messageSentence } from '../network/inbox.ts';
import { type PartitionGroup, partitionGroups, sidesOf } from '../network/partition.ts';
import { sideReason } from '../network/partition-text.ts';
import { factSentences } from '../step/fact-sentences.ts';
import { propertyLabel } from '../step/harm.ts';
import { markTexts } from '../step/mark.ts';
import { linesOf, type Step } from '../step/step.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { exactMilliseconds } from '../text/duration.ts';
import { drawnNodeLine, nodeLine } from './node-line.ts';

export interface TextLine {
  readonly text: string;
  readonly lines?: readonly TextLine[];
}

export type SectionName = keyof Catalogue['textView']['sections'];

interface TextSection {
  readonly name: SectionName;
  readonly title: string;
  readonly lines: readonly TextLine[];
}

interface TextScene {
  readonly frame: Frame;
  readonly step: Pick<Step, 'sentences' | 'marks'>;
  /** The description of a view that has its own picture. It replaces the step's marks. */
  readonly drawn?: readonly string[] | undefined;
  /** The sentences of a story's scene. They replace the step's sentences and facts, which may answer the scene's question. */
  readonly told?: readonly string[] | undefined;
  /** The heading of the chart of the steady writes, followed by its description. */
  readonly steady?: readonly string[] | undefined;
  readonly upcoming: Upcoming | undefined;
  /** Where the playhead stands. */
  readonly now: VirtualTime;
  readonly setup: ClusterSetup;
  readonly text: Catalogue;
}

export function textView(scene: TextScene): readonly TextSection[] {
  const { sections } = scene.text.textView;
  const makers: Record<SectionName, (scene: TextScene) => readonly TextLine[]> = {
    happened,
    next,
    nodes,
    messages,
    network,
    calls: (own) => [...steadyWrites(own), ...calls(own)],
    safety,
  };
  const names = scene.setup.logs === undefined ? (Object.keys(makers) as SectionName[]) : OF_LOGS;
  return names.map((name) => ({ name, title: sections[name], lines: makers[name](scene) }));
}

/** The text alternative of a picture of the stage: its marks, nodes, messages, sides and faulty links. It predicts nothing, so it can accompany a question. */
export function pictureText(scene: TextScene, withLogs: boolean): string {
  const { frame, step, now, setup, text } = scene;
  const flatten = ({ text: own, lines = [] }: TextLine): string => (lines.length === 0 ? own : `${own} (${lines.map(flatten).join('; ')})`);
  const lines = [
    ...frame.nodes.map((node) => drawnNodeLine(node, now, setup, text, withLogs)),
    ...(frame.flights.length === 0 ? [] : messages(scene)),
    ...faults(scene, []),
    ...roundTrips(setup, text),
    ...steadyWrites(scene),
  ];
  return [...markTexts(step.marks, text), ...lines.map(flatten)].join('\n');
}

/** Of a run that was read from logs: they tell neither of clients nor of links, and nothing is to come. */
const OF_LOGS: readonly SectionName[] = ['happened', 'nodes', 'messages'];

const line = (text: string, lines: readonly TextLine[] = []): TextLine => (lines.length === 0 ? { text } : { text, lines });

function happened({ frame, step, drawn, told, text }: TextScene): readonly TextLine[] {
  const [headline = '', ...others] = told ?? linesOf(step.sentences(text));
  const facts = factSentences(text, told === undefined ? frame.facts : []).map((sentence) => line(sentence));
  const marks = (drawn ?? markTexts(step.marks, text)).map((each) => line(each));
  return [line(headline, facts), ...others.map((each) => line(each)), ...(marks.length > 0 ? [line(text.marks.title, marks)] : [])];
}

function next({ upcoming, now, text }: TextScene): readonly TextLine[] {
  const { narration: words, millis } = text.screen;
  if (upcoming === undefined) return [line(words.quiet)];
  const { type, node, time } = upcoming;
  return [line(`${words.inTime(words.upcoming[type](node), millis(Math.max(0, time - now)))}.`)];
}

function nodes({ frame, now, setup, text }: TextScene): readonly TextLine[] {
  const leader = leaderOf(frame);
  const words = text.textView;
  const first = line(leader === undefined ? words.nobodyLeads : words.leads(leader.id, leader.term));
  // Of many groups on the same nodes one line each; all else is about the one that is shown.
  const groups = (frame.regions ?? []).map((own, at) => {
    const { id = 0, term = 0 } = leaderOf(own) ?? {};
    return line(words.region(at + 1, id, term));
  });
  return [...groups, first, ...frame.nodes.map((node) => nodeLine(node, now, setup, text))];
}

function messages({ frame, now, text }: TextScene): readonly TextLine[] {
  const words = text.textView;
  const ways = new Map<string, { readonly from: number; readonly to: number; readonly lines: TextLine[] }>();
  for (const flight of frame.flights) {
    const { from, to } = flight.message;
    const way = ways.get(`${from} ${to}`) ?? { from, to, lines: [] };
    ways.set(`${from} ${to}`, way);
    way.lines.push(
      line(words.message(text.messageName(namedType(flight.message)), messageSentence(flight.message, text), when(flight, now, text))),
    );
  }
  if (ways.size === 0) return [line(words.noMessages)];
  return [...ways.values()].sort((a, b) => a.from - b.from || a.to - b.to).map(({ from, to, lines }) => line(words.way(from, to), lines));
}

function when(
  { status, due, lostBy }: Frame['flights'][number],
  now: VirtualTime,
  { screen, textView: { when: words } }: Catalogue,
): string {
  if (status === 'flying') return words.flying(screen.millis(Math.max(0, due - now)));
  if (status === 'lost') return words.lost(screen.details.lostBy[lostBy ?? 'chance']);
  return words[status];
}

function network({ frame, setup, text }: TextScene): readonly TextLine[] {
  const words = text.textView;
  const groups = partitionGroups(frame, setup);
  const isWhole = groups.length < 2;
  const isCut = frame.links.some(({ cut }) => cut);
  const sideLine = (group: PartitionGroup): TextLine => {
    const isUncertain = group.obstacle?.isCertain === false;
    const reason = sideReason(text, frame, group, setup);
    const outcome = isUncertain ? text.network.uncertainSide(group.nodes) : words.group(group.nodes, group.canCommit);
    return line(reason === undefined ? outcome : text.screen.sentences([text.tips.sentence(outcome), reason]));
  };
  const sides = isWhole ? (isCut ? [] : [line(words.whole)]) : groups.map(sideLine);
  return [...sides, ...faults({ frame, setup, text }, isWhole ? [] : groups), ...roundTrips(setup, text)];
}

function roundTrips(setup: ClusterSetup, { sites, textView: words }: Catalogue): readonly TextLine[] {
  return (setup.roundTrips?.between ?? []).map(([one, other, time]) =>
    line(words.roundTrip(sites.roundTrip(one, other), exactMilliseconds(time))),
  );
}

/** As on the stage, the sides of a partition stand for the cuts between them. A side that is one of the `listed` groups is left out. */
function faults(
  { frame, setup, text }: Pick<TextScene, 'frame' | 'setup' | 'text'>,
  listed: readonly PartitionGroup[],
): readonly TextLine[] {
  const sides = sidesOf(frame.nodes.length, frame.links);
  const links = frame.links.flatMap((link) => {
    const isWithinSide = sides.some((side) => side.includes(link.from) && side.includes(link.to));
    const ways = waysOf({ ...link, cut: link.cut && isWithinSide }, setup, text);
    return ways.length === 0 ? [] : [line(text.textView.link(link.from, link.to, ways.join(', ')))];
  });
  const isListed = (side: readonly number[]): boolean => listed.some(({ nodes }) => nodes.join() === side.join());
  const unlisted = sides.length > 1 ? sides.filter((side) => !isListed(side)) : [];
  return [...unlisted.map((side) => line(text.textView.side(side))), ...links];
}

function waysOf(
  link: Frame['links'][number],
  setup: ClusterSetup,
  { screen, messageName, textView: { ways } }: Catalogue,
): readonly string[] {
  const words: Readonly<Record<LinkFault, string>> = {
    cut: ways.cut,
    hold: ways.hold,
    delay: ways.delay(screen.millis(link.latency), screen.millis(link.jitter)),
    loss: ways.loss(link.loss / 10),
    duplicate: ways.duplicate(link.duplicate / 10),
    reorder: ways.reorder,
    drops: ways.drops(link.drops.map(messageName)),
    holds: ways.holds(link.holds.map(messageName)),
  };
  return linkFaultsOf(link, setup).map((fault) => words[fault]);
}

function steadyWrites({ steady: [heading, ...sentences] = [] }: TextScene): readonly TextLine[] {
  return heading === undefined
    ? []
    : [
        line(
          heading,
          sentences.map((sentence) => line(sentence)),
        ),
      ];
}

function calls({ frame, text }: TextScene): readonly TextLine[] {
  const words = text.textView;
  const { client } = text.screen;
  if (frame.calls.length === 0) return [line(words.noCalls)];
  return frame.calls.map(({ op, node, status, result }) => {
    const answer =
      status === 'pending' ? client.pending : result === undefined ? client.unknown(op.type === 'get') : resultText(text, op, result);
    return line(words.call(opText(text, op), node, answer));
  });
}

function safety({ frame, text }: TextScene): readonly TextLine[] {
  const words = text.textView;
  if (frame.violations.length === 0) return [line(words.safe)];
  return frame.violations.map(({ property, frame: step, nodes: by }) => line(words.broken(propertyLabel(text, property), step, by)));
}
