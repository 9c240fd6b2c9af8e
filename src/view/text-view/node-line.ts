/** One node as text: its part, its term and vote, its log, its timer, its disk, and what it believes of others. */
import { type ClusterSetup, entryAt, lastIndexOf, type NodeView, siteOf, type VirtualTime } from '#sim';
import { timerMillis } from '../frame/election.ts';
import { roleOf } from '../frame/looks.ts';
import { troubleWord } from '../inspector/trouble.ts';
import { entryText } from '../log/entry-text.ts';
import { lastOnDisk } from '../log/rows.ts';
import type { Catalogue } from '../text/catalogue.ts';
import type { TextLine } from './text-view.ts';

/** Entries told of one log: more would be read aloud for minutes. */
const ENTRIES_TOLD = 12;

export function nodeLine(node: NodeView, now: VirtualTime, setup: ClusterSetup, text: Catalogue): TextLine {
  const { screen, textView: words } = text;
  const role = screen.role[roleOf(node)];
  const trouble = troubleWord(text, node, setup);
  const site = siteOf(setup, node.id);
  const parts = [
    screen.node(node.id),
    ...(site ? [text.sites.inSite(site.name)] : []),
    role,
    ...(node.paused ? [screen.frozen] : []),
    ...(trouble === undefined ? [] : [trouble]),
  ];
  if (setup.logs !== undefined) return memberLine(node, setup.logs, text);
  const told = node.health === 'up' ? [...standing(node, words), ...timer(node, now, setup, words)] : [];
  return { text: parts.join(', '), lines: [...told, logLine(node, text), ...disk(node, now, text), ...beliefs(node, setup, text)] };
}

/** The part of a node's line that the stage draws. */
export function drawnNodeLine(node: NodeView, now: VirtualTime, setup: ClusterSetup, text: Catalogue, withLog: boolean): TextLine {
  const { textView: words } = text;
  const state =
    node.health === 'up' ? [{ text: words.term(node.term) }, { text: words.vote(node.vote) }, ...timer(node, now, setup, words)] : [];
  const values = [...node.pairs].length === 0 ? [] : [{ text: words.values([...node.pairs]) }];
  return { ...nodeLine(node, now, setup, text), lines: [...state, ...values, ...(withLog ? [logLine(node, text)] : [])] };
}

type Words = Catalogue['textView'];

/** Of a run that was read from logs: what they cannot tell is left out. */
function memberLine(
  node: NodeView,
  { members, hasIndexes }: NonNullable<ClusterSetup['logs']>,
  { screen, textView: words }: Catalogue,
): TextLine {
  const role = roleOf(node);
  const name = `${screen.node(node.id)}, ${members[node.id - 1]}`;
  if (role === 'off') return { text: name };
  const voted = node.vote === 0 ? [] : [{ text: words.vote(node.vote) }];
  const indexes = hasIndexes ? [{ text: words.indexes(lastIndexOf(node.log), node.commit) }] : [];
  const lines = node.health === 'up' ? [{ text: words.term(node.term) }, ...voted, ...indexes] : [];
  return { text: `${name}: ${screen.role[role]}`, lines };
}

function standing(node: NodeView, words: Words): readonly TextLine[] {
  const follows = node.state === 'StateLeader' ? [] : [{ text: words.follows(node.lead) }];
  return [{ text: words.term(node.term) }, { text: words.vote(node.vote) }, ...follows, { text: words.commit(node.commit, node.applied) }];
}

function timer(node: NodeView, now: VirtualTime, setup: ClusterSetup, words: Words): readonly TextLine[] {
  if (node.state === 'StateLeader') return [];
  const left = timerMillis(node, now, setup);
  return [{ text: left === undefined ? words.noTimer : words.timer(left) }];
}

function logLine(node: NodeView, text: Catalogue): TextLine {
  const { log, commit, applied } = node;
  const { textView: words, screen } = text;
  const last = lastIndexOf(log);
  const first = log.snapshot.index + 1;
  const from = Math.max(first, last - ENTRIES_TOLD + 1);
  const lines: TextLine[] = [];
  if (log.snapshot.index > 0) lines.push({ text: words.snapshot(log.snapshot.index, log.snapshot.term) });
  if (from > first) lines.push({ text: words.earlier(from - first) });
  for (let index = from; index <= last; index += 1) {
    const entry = entryAt(log, index);
    if (entry === undefined) continue;
    const state = index <= applied ? 'applied' : index <= commit ? 'committed' : index <= lastOnDisk(node) ? 'stable' : 'unstable';
    lines.push({ text: words.entry(index, entry.term, screen.log.state[state], entryText(text, entry)) });
  }
  return { text: words.log(log.length, last), lines };
}

function disk(node: NodeView, now: VirtualTime, { textView: words, screen }: Catalogue): readonly TextLine[] {
  const { term, vote, last, unsyncedOps, unsyncedBytes } = node.durable;
  const flushing = node.flushDue === 0 ? [] : [{ text: words.flushing(screen.millis(Math.max(0, node.flushDue - now))) }];
  const lines = [{ text: words.unsynced(unsyncedOps, unsyncedBytes) }, ...flushing];
  return [{ text: words.disk(last.index, term, vote), lines }, { text: words.values([...node.pairs]) }];
}

function beliefs(
  node: NodeView,
  { algorithm }: ClusterSetup,
  { textView: words, followerProgress, views }: Catalogue,
): readonly TextLine[] {
  const others = node.progress.filter(({ id }) => id !== node.id);
  if (node.state !== 'StateLeader' || node.health !== 'up' || others.length === 0) return [];
  const lines = others.map(({ id, state, match, next, paused, recentActive }) => {
    const more = [...(paused ? [followerProgress.paused] : []), ...(recentActive ? [] : [followerProgress.inactive])];
    return { text: words.believed(id, algorithm === undefined ? views.logs.states[state] : undefined, match, next, more.join(', ')) };
  });
  return [{ text: words.believes, lines }];
}
