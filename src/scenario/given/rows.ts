/**
 * Given logs as text, one row a node:
 *
 *   1: 1 1 1 4 4
 *   2 (a): 1 1 1(x=3) 4; term 5; vote 3; commit 2
 *   3: -; down
 *   4: 1 1 1 4 4 5; leader; nextIndex 1=6 2=5; matchIndex 1=5
 *   5: 1 1 1 4; snapshot 3
 */
import type { NodeId, Term } from '#raft';
import { GIVEN_LIMITS, GIVEN_TEXT, type GivenEntry, type GivenLeader, type GivenLogs, type GivenRow } from '#sim';
import type { FileProblem, FileProblemCode } from '../file/problem.ts';
import { isPlain } from '../plain-text.ts';
import { highestEntryTermOf, highestTermOf, isTermStated } from './model.ts';

/** `line` and `at` are where the text begins, from 1. */
export interface RowText {
  readonly text: string;
  readonly line: number;
  readonly at: number;
}

export type ReadLogs =
  | { readonly ok: true; readonly logs: GivenLogs }
  /** In the order of lines, at least one. */
  | { readonly ok: false; readonly problems: readonly FileProblem[] };

interface WrittenRow extends Omit<GivenRow, 'term'> {
  readonly node: NodeId;
  readonly term: Term | undefined;
  readonly source: RowText;
}

class RowError extends Error {
  readonly problem: Omit<FileProblem, 'line'>;

  constructor(code: FileProblemCode, column: number, found: string) {
    super(code);
    this.problem = { code, column, found: found.slice(0, 60) };
  }
}

/** `line` is where an error about the whole block is reported. */
export function readRows(texts: readonly RowText[], line = 1): ReadLogs {
  const problems: FileProblem[] = [];
  const rows: WrittenRow[] = [];
  for (const [at, source] of texts.slice(0, GIVEN_LIMITS.nodes + 1).entries()) {
    try {
      const row = readRow(source, at + 1, texts.length);
      if (rows.some(({ node }) => node === row.node)) throw new RowError('twice', source.at, `${row.node}`);
      if (row.label !== undefined && rows.some(({ label }) => label === row.label))
        throw new RowError('twice', source.at, `(${row.label})`);
      if (row.vote > texts.length)
        throw new RowError('bad-number', source.at + source.text.search(/vote\s*\d+\s*(;|$)/i), `1-${texts.length}`);
      rows.push(row);
    } catch (error) {
      if (!(error instanceof RowError)) throw error;
      problems.push({ line: source.line, ...error.problem });
    }
  }
  if (problems.length > 0) return { ok: false, problems };
  rows.sort((a, b) => a.node - b.node);
  const missing = rows.length === 0 ? 1 : rows.findIndex(({ node }, at) => node !== at + 1) + 1;
  if (missing > 0) return { ok: false, problems: [{ line, column: 1, code: 'missing-row', found: `${missing}` }] };
  const highest = highestTermOf(rows.map((row) => ({ ...row, term: row.term ?? 0 })));
  const leaderOfNoTerm = rows.find((row) => row.leader !== undefined && (row.term ?? highest) === 0)?.source;
  if (leaderOfNoTerm)
    return { ok: false, problems: [{ line: leaderOfNoTerm.line, column: leaderOfNoTerm.at, code: 'expected', found: 'term 1' }] };
  return { ok: true, logs: withDefaultTerms(rows) };
}

/** Gives each row without a term the highest one, and marks the stated terms that could be taken for that default. */
export function withDefaultTerms(rows: readonly (Omit<GivenRow, 'term'> & { readonly term: Term | undefined })[]): GivenLogs {
  const stated = rows.map((row) => ({ ...row, term: row.term ?? 0 }));
  const highest = highestTermOf(stated);
  const needsMarks = highest === highestEntryTermOf(stated) || rows.some(({ term }) => term === undefined);
  return rows.map(({ statesTerm: _, ...row }) =>
    rowOf({ ...row, term: row.term ?? highest, ...(needsMarks && row.term === highest && { statesTerm: true }) }),
  );
}

/** The same rows, with every term stated. */
export function withStatedTerms(logs: GivenLogs): GivenLogs {
  return withDefaultTerms(logs);
}

/** A row with its fields in the standard order and no others, so that equal rows have equal JSON. */
export function rowOf({
  label,
  entries,
  term = 0,
  statesTerm,
  vote = 0,
  commit = 0,
  snapshot = 0,
  down = false,
  leader,
}: Partial<GivenRow> & Pick<GivenRow, 'entries'>): GivenRow {
  return {
    ...(label !== undefined && { label }),
    entries,
    term,
    ...(statesTerm && { statesTerm }),
    vote,
    commit,
    ...(snapshot !== 0 && { snapshot }),
    down,
    ...(leader && { leader }),
  };
}

/** Rows of bare terms with the defaults of the `logs:` block. */
export function logsOfTerms(terms: readonly (readonly Term[])[]): GivenLogs {
  const term = Math.max(0, ...terms.flat());
  return terms.map((log) => rowOf({ entries: log.map((each) => ({ term: each })), term }));
}

/** `2:`, `2 (a):`, `(a) 2:`, `2: (a)`, or `(a):` for the node whose number is the row's position. */
const HEAD = /^\s*(?:(\d+)\s*)?(?:\(([^()]*)\)\s*)?(?:(\d+)\s*)?:\s*(?:\(([^()]*)\))?/;
/** `4`, or with a command `4(x=1)`, `4[x=1]` or `4:x=1`. */
const ENTRY = /[\s,]*(?:(\d+)(?:\s*\(([^()]*)\)|\[([^[\]]*)\]|:([^\s,]+))?(?![^\s,])|([^\s,]+))/gy;
const EMPTY = /^[-–—−_]$/;

function readRow(source: RowText, position: number, nodes: number): WrittenRow {
  const text = source.text.replace(/[\uff01-\uff5e]/g, (sign) => String.fromCharCode(sign.charCodeAt(0) - 0xfee0));
  const [head, before, first, after, second] = HEAD.exec(text) ?? [];
  const [number, label] = [before ?? after, first ?? second];
  const isRepeated = (before !== undefined && after !== undefined) || (first !== undefined && second !== undefined);
  if (head === undefined || isRepeated || (number ?? label) === undefined) throw new RowError('expected', source.at, `${position}: 1 1 2`);
  const node = Number(number ?? position);
  if (node < 1 || Math.max(node, position) > GIVEN_LIMITS.nodes) throw new RowError('too-many-rows', source.at, `${GIVEN_LIMITS.nodes}`);
  const [log = '', ...fields] = text.slice(head.length).split(';');
  const entries = readEntries(log, source.at + head.length);
  const row = { node, entries, source, ...readFields(fields, source.at + head.length + log.length + 1, entries.length, node, nodes) };
  return label === undefined ? row : { ...row, label: textOf(label, GIVEN_LIMITS.label, source.at + head.indexOf('(')) };
}

function readEntries(text: string, at: number): readonly GivenEntry[] {
  if (EMPTY.test(text.trim())) return [];
  const entries: GivenEntry[] = [];
  for (const { 0: all, 1: digits, 2: round, 3: square, 4: bare, 5: other, index } of text.matchAll(ENTRY)) {
    const column = at + index + all.search(/[^\s,]/);
    if (other !== undefined) throw new RowError(EMPTY.test(other) ? 'log-hole' : 'bad-entry', column, other);
    if (entries.length === GIVEN_LIMITS.entries) throw new RowError('too-many-entries', column, `${GIVEN_LIMITS.entries}`);
    const [term, command] = [numberOf(digits, 1, GIVEN_LIMITS.term, column), round ?? square ?? bare];
    entries.push(command === undefined ? { term } : { term, command: textOf(command, GIVEN_LIMITS.command, column) });
  }
  if (entries.length === 0) throw new RowError('expected', at, '1 1 2 / -');
  return entries;
}

function readFields(
  fields: readonly string[],
  start: number,
  length: number,
  node: NodeId,
  nodes: number,
): Pick<WrittenRow, 'term' | 'vote' | 'commit' | 'snapshot' | 'down' | 'leader'> {
  const ranges: Record<string, number> = { term: GIVEN_LIMITS.term, vote: GIVEN_LIMITS.nodes, commit: length, snapshot: length };
  const values = new Map<string, number>();
  const leader = { nextIndex: {}, matchIndex: {} };
  let at = start;
  for (const field of fields) {
    const column = at + field.length - field.trimStart().length;
    at += field.length + 1;
    if (field.trim() === '') continue;
    const [, name, value] =
      /^(down$|leader$|term|vote|commit|snapshot|nextindex|matchindex)(?![a-z])\s*(.*)$/.exec(field.trim().toLowerCase()) ?? [];
    if (name === undefined) throw new RowError('expected', column, 'term N / vote N / commit N / snapshot N / down / leader');
    if (values.has(name)) throw new RowError('twice', column, name);
    values.set(name, name in ranges ? numberOf(value, 0, ranges[name] ?? 0, column) : 1);
    if (name === 'nextindex') leader.nextIndex = readIndexes(value, 1, length + 1, column, node, nodes);
    if (name === 'matchindex') leader.matchIndex = readIndexes(value, 0, length, column, node, nodes);
  }
  const isLeader = values.has('leader');
  if (!isLeader && (values.has('nextindex') || values.has('matchindex'))) throw new RowError('expected', start, 'leader; nextIndex 2=4');
  if (isLeader && values.has('down')) throw new RowError('unexpected', start, 'down');
  if (isLeader && (values.get('vote') ?? node) !== node) throw new RowError('expected', start, `vote ${node}`);
  // A snapshot covers only committed entries.
  const snapshot = values.get('snapshot') ?? 0;
  if ((values.get('commit') ?? snapshot) < snapshot) throw new RowError('expected', start, `commit ≥ ${snapshot}`);
  return {
    term: values.get('term'),
    vote: values.get('vote') ?? 0,
    commit: values.get('commit') ?? snapshot,
    snapshot,
    down: values.has('down'),
    ...(isLeader && { leader }),
  };
}

/** Reads `2=4 3=1`, one number for each follower in order, or one number for all. */
function readIndexes(
  text: string | undefined,
  low: number,
  high: number,
  column: number,
  node: NodeId,
  nodes: number,
): GivenLeader['nextIndex'] {
  const followers = Array.from({ length: nodes }, (_, at) => at + 1).filter((other) => other !== node);
  const words = (text ?? '').replace(/\s*[=:]\s*/g, '=').match(/[^\s,[\]]+/g) ?? [];
  const isNamed = words.length > 0 && words.every((word) => /^\d+=/.test(word));
  const pairs = isNamed ? words.map((word) => word.split('=')) : followers.map((follower, at) => [`${follower}`, words[at] ?? words[0]]);
  const named = new Set(pairs.map(([follower]) => Number(follower)));
  const isComplete = isNamed || words.length === 1 || words.length === followers.length;
  if (!isComplete || named.size < pairs.length || [...named].some((follower) => !followers.includes(follower))) {
    throw new RowError('expected', column, followers.map((follower) => `${follower}=N`).join(' '));
  }
  return Object.fromEntries(pairs.map(([follower, index]) => [Number(follower), numberOf(index, low, high, column)]));
}

function numberOf(digits: string | undefined, low: number, high: number, column: number): number {
  const value = /^\d+$/.test(digits ?? '') ? Number(digits) : Number.NaN;
  if (!(value >= low && value <= high)) throw new RowError('bad-number', column, `${low}-${high}`);
  return value;
}

function textOf(written: string, most: number, column: number): string {
  const text = written.trim();
  if (!isGivenText(text, most)) throw new RowError('bad-row-text', column, `${most}`);
  return text;
}

/** Whether a label or a command of at most `most` characters can be this text. */
export const isGivenText = (text: string, most: number): boolean => text.length <= most && GIVEN_TEXT.test(text) && isPlain(text);

/** One line a node, without indentation and without what the defaults give. */
export function printLogs(logs: GivenLogs): readonly string[] {
  return logs.map(({ label, entries, term, vote, commit, snapshot = 0, down, leader }, at) => {
    const fields = [
      printEntries(entries),
      ...(isTermStated(logs, at + 1) ? [`term ${term}`] : []),
      ...(vote === 0 ? [] : [`vote ${vote}`]),
      ...(commit === snapshot ? [] : [`commit ${commit}`]),
      ...(snapshot === 0 ? [] : [`snapshot ${snapshot}`]),
      ...(down ? ['down'] : []),
      ...(leader === undefined ? [] : ['leader', ...printIndexes('nextIndex', leader), ...printIndexes('matchIndex', leader)]),
    ];
    return `${at + 1}${label === undefined ? '' : ` (${label})`}: ${fields.join('; ')}`;
  });
}

function printIndexes(name: keyof GivenLeader, leader: GivenLeader): readonly string[] {
  const pairs = Object.entries(leader[name]).map((pair) => pair.join('='));
  return pairs.length === 0 ? [] : [`${name} ${pairs.join(' ')}`];
}

function printEntries(entries: readonly GivenEntry[]): string {
  return entries.map(({ term, command }) => (command === undefined ? `${term}` : `${term}(${command})`)).join(' ') || '-';
}
