/**
 * Finds etcd's record in a line, whatever surrounds it. The first landmark in the text decides: a structure (JSON, logfmt) is opened and
 * its message searched again; a log header ends the prefix; without either, the text is searched for a message that etcd is known to write.
 */
import { etcdStatements, ZAP_MESSAGES } from './etcd-json.ts';
import { TEXT_BEGINNINGS, textStatements } from './etcd-text.ts';
import { JsonScanner } from './json-scanner.ts';
import { endOfString, unescaped, wholeWords } from './json-text.ts';
import type { OpenLine } from './open-line.ts';
import { fieldsIn, logfmtPairs, openEnvelope, type Pair } from './pairs.ts';
import { readPrefix } from './prefix.ts';
import { groupIn } from './programs.ts';
import { type AttributedStatement, RAFT_BEGINNING, raftStatement } from './raft-lines.ts';
import { endOf, isFatalMessage } from './values.ts';
import { type Fields, fieldsOf, memberIdIn, zapMessage } from './zap.ts';

const NOTHING: readonly AttributedStatement[] = [];
/** The fields that are quoted with a message. */
const TELLING = ['remote-peer-id', 'remote-addr', 'took', 'exceeded-duration', 'error'];
export const SLOW_REQUEST = 'apply request took too long';
const NO_FIELDS = fieldsIn([]);
/** More wrappers than anybody nests. */
const MAX_DEPTH = 8;
/** A record begins within so many characters of its line. */
const MAX_PREFIX = 1_000;

/** Terminal colors, also as rsyslog and `cat -v` spell them. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: ANSI sequences begin with the escape character.
const COLORS = /(?:\x1b|#033|\^\[)\[[\d;?]{0,40}[A-Za-z]/g;

export const withoutColors = (text: string): string =>
  text.includes('\x1b') || text.includes('#033') || text.includes('^[') ? text.replace(COLORS, '') : text;

/** In this order: JSON that is quoted in some way, JSON, logfmt, etcd's text header, Raft's header, a source location. */
const LANDMARK =
  /(\{ ?(?:\\{1,7}"|""(?=\w)|&quot;))|(\{ ?")|((?<![^\s])(?:msg|message|log)="|(?<![^\s])msg=\w)|((?:^|(?<=\d) )[DINWECT] \| )|(raft(?=\d{4}\/\d\d\/))|(\.go:\d{1,6}[\]:]?\s)/g;

const PACKAGE =
  /^(?:etcdserver|etcdmain|rafthttp|raft|embed|pkg|mvcc|auth|wal|snap|store|etcdhttp|membership|compactor|lease|discovery)(?:\/[\w/]{1,60})?: /;
const ETCD_CALLER =
  /(?:^|[\s"/[])(?:etcdserver|etcdmain|rafthttp|embed|mvcc|wal|membership|v3rpc|etcdhttp|v3compactor|traceutil|txn)\/\w{1,40}\.go/;

const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
const BEGINNINGS = [...ZAP_MESSAGES, ...TEXT_BEGINNINGS].sort((a, b) => b.length - a.length).map(literal);
const KNOWN_MESSAGE = new RegExp(['(?<![\\w.-])(?:', [RAFT_BEGINNING, ...BEGINNINGS].join('|'), ')'].join(''), 'g');

/** Reads zap's own compact JSON without parsing it. Undefined if the line has another form. */
export function readZap(line: OpenLine, text: string, isEtcd = false): readonly AttributedStatement[] | undefined {
  const message = zapMessage(line, text);
  if (message === undefined) return undefined;
  // The commonest line of all names no member, and states no fact.
  const isSlowRequest = message === SLOW_REQUEST;
  if (!isSlowRequest) line.memberId = memberIdIn(text);
  line.kind = isEtcd || line.memberId !== undefined || ETCD_CALLER.test(text) ? 'etcd' : 'log';
  line.message = text;
  if (!isSlowRequest) return recordStatements(line, message, text);
  line.title = SLOW_REQUEST;
  line.fields = text;
  return NOTHING;
}

/** `fields` are those of the enclosing structure; they apply if the text is only a message. */
export function readText(line: OpenLine, written: string, fields: Fields = NO_FIELDS, depth = 0): readonly AttributedStatement[] {
  if (depth > MAX_DEPTH) return NOTHING;
  const text = depth === 0 ? written : withoutColors(written);
  // etcd's own text needs no search.
  if (line.stamp.read(text, 0) && text.startsWith(' | ', line.stamp.end + 2)) {
    line.take(line.stamp);
    return readAfterHeader(line, text.slice(line.stamp.end + 5), text.charAt(line.stamp.end + 1));
  }
  // Nor does zap's JSON behind a plain prefix.
  const brace = text.indexOf('{');
  if (brace > 0 && text.indexOf('"') === brace + 1 && text.startsWith('{"level"', brace)) return readJson(line, text, brace, fields, depth);
  LANDMARK.lastIndex = 0;
  let found = LANDMARK.exec(text);
  // In logfmt, the source location is the value of a key.
  while (found?.[6] !== undefined && /=[^\s]{0,200}$/.test(text.slice(Math.max(0, found.index - 200), found.index)))
    found = LANDMARK.exec(text);
  if (found === null) return readBare(line, text, fields);
  const [landmark, quoted, json, logfmt, header, raftHeader] = found;
  const { index } = found;
  const rest = text.slice(index + landmark.length);
  if (quoted !== undefined) {
    readPrefix(line, text.slice(0, index).replace(/[\w@.-]{1,40}"?[:=] ?"$/, ''));
    return readText(line, unquoted(text.slice(index), quoted), fields, depth + 1);
  }
  if (json !== undefined) return readJson(line, text, index, fields, depth);
  if (logfmt !== undefined) {
    const first = /(?<![^\s])[\w@.-]{1,80}=/.exec(text)?.index ?? index;
    readPrefix(line, text.slice(0, first));
    return readPairs(line, logfmtPairs(text.slice(first)), depth);
  }
  if (header !== undefined || raftHeader !== undefined) {
    readPrefix(line, text.slice(0, index));
    if (header !== undefined) return readAfterHeader(line, rest, header.trim().charAt(0));
    if (line.stamp.read(rest, 0)) line.take(line.stamp);
    const level = /^[^A-Z]{0,40}([A-Z]{4,9}): /.exec(rest);
    return readAfterHeader(
      line,
      rest.slice(level?.[0].length ?? line.stamp.end + 1),
      level?.[1]?.replace(/^(?:FATAL|PANIC)$/, 'C').charAt(0) ?? 'I',
    );
  }
  const location = /[\w@./-]{0,200}$/.exec(text.slice(Math.max(0, index - 200), index))?.[0] ?? '';
  readPrefix(line, text.slice(0, index - location.length));
  if (/^\s{0,9}\{ ?"/.test(rest)) return readText(line, rest, fields, depth + 1);
  // A stack trace has source locations too, but no time.
  if (/\/(?:bbolt|boltdb)[@/]|etcd[\w.-]{0,9}\/raft[@/]/.test(location) || ETCD_CALLER.test(`${location}.go`)) line.kind = 'etcd';
  else if (!Number.isNaN(line.at)) line.kind = 'log';
  return readMessage(line, rest, fields, false);
}

/** Reads the entry that a structure holds. */
export function readPairs(line: OpenLine, pairs: readonly Pair[], depth = 0): readonly AttributedStatement[] {
  const envelope = openEnvelope(line, pairs);
  if (envelope === undefined) return NOTHING;
  const { message, isWholeLine, caller, fields } = envelope;
  if (!isWholeLine) {
    noteFields(line, fields);
    if (caller !== undefined && ETCD_CALLER.test(caller)) line.kind = 'etcd';
    else if (caller !== undefined) line.kind ??= 'log';
    const spoken = recordStatements(line, message, fields);
    line.message = [message, ...TELLING.flatMap((name) => (fields.text(name) === undefined ? [] : `${name}: ${fields.text(name)}`))].join(
      ', ',
    );
    if (spoken.length > 0 && (caller !== undefined || line.kind === 'etcd')) return spoken;
    if (line.kind === 'etcd' && caller !== undefined) return NOTHING;
  }
  return readText(line, message.replace(/\r?\n$/, ''), isWholeLine ? NO_FIELDS : fields, depth + 1);
}

/** Removes one level of quoting from JSON inside a string, a CSV cell or XML. */
function unquoted(text: string, opening: string): string {
  if (opening.endsWith('""')) return text.replaceAll('""', '"');
  if (opening.endsWith(';')) return text.replaceAll('&quot;', '"').replaceAll('&amp;', '&');
  return unescaped(text.slice(0, endOfString(text, 0)));
}

function readJson(line: OpenLine, text: string, from: number, fields: Fields, depth: number): readonly AttributedStatement[] {
  const [prefix, json] = [text.slice(0, from), text.slice(from)];
  if (json.startsWith('{"level"') && (from > 0 || depth > 0)) {
    readPrefix(line, prefix);
    const spoken = readZap(line, json);
    if (spoken !== undefined) return spoken;
    return readJson(line, json, 0, fields, 0);
  }
  let entry: readonly Pair[] | undefined;
  const scanner = new JsonScanner((pairs) => {
    entry ??= pairs;
  });
  const end = scanner.feed(json);
  scanner.end();
  if (entry !== undefined) {
    line.isCut = end < 0;
    readPrefix(line, prefix);
    return readPairs(line, entry, depth);
  }
  // An object without a message holds either the fields of the text before it, or labels for the text after it.
  const after = end < 0 ? '' : json.slice(end);
  if (after.trim().length < 20) return readBare(line, text, fields);
  readPrefix(line, prefix);
  openEnvelope(line, scanner.unused);
  return readText(line, after, fields, depth + 1);
}

/** Reads what follows `I | ` or `raft2026/12/17 15:22:53 INFO: `. */
function readAfterHeader(line: OpenLine, text: string, level: string): readonly AttributedStatement[] {
  const origin = PACKAGE.exec(text)?.[0] ?? '';
  const message = withoutCutWord(line, text.slice(origin.length));
  line.message = message;
  line.title = message;
  line.level = level === 'W' ? 'warning' : level === 'E' ? 'error' : undefined;
  const raft = raftStatement(message);
  line.kind = origin !== '' || raft !== undefined ? 'etcd' : 'log';
  return raft === undefined ? textStatements(message, level === 'C') : [raft];
}

/** The pager of journalctl marks a cut line with `>`. */
function withoutCutWord(line: OpenLine, text: string): string {
  if (text.charCodeAt(text.length - 1) !== 62 || /<\/?\w{1,40}>$/.test(text.slice(-44))) return text;
  line.isCut = true;
  return wholeWords(text);
}

/** Reads text without a header, such as the journal's lines of etcd 3.3. */
function readBare(line: OpenLine, text: string, fields: Fields): readonly AttributedStatement[] {
  const program = /[\w@./-]\[\d{1,9}\]: |:\d\d [\w.-]{1,99} [\w@./-]{1,99}: /.exec(text);
  if (program === null) return readMessage(line, text, fields, true);
  const end = program.index + program[0].length;
  readPrefix(line, text.slice(0, end));
  return readMessage(line, text.slice(end), fields, false);
}

/** Searches the text for a known message. With `hasPrefix`, the text before the message has not been read yet. */
function readMessage(line: OpenLine, written: string, outer: Fields, hasPrefix: boolean): readonly AttributedStatement[] {
  const text = withoutCutWord(line, written);
  const fields = trailingFields(text) ?? outer;
  noteFields(line, fields);
  if (line.level !== undefined) {
    line.title = (fields === outer ? '' : beforeFields(text)) || text.trim();
    line.fields = fields;
  }
  KNOWN_MESSAGE.lastIndex = 0;
  for (let found = KNOWN_MESSAGE.exec(text); found !== null && found.index < MAX_PREFIX; found = KNOWN_MESSAGE.exec(text)) {
    const [before, message] = [text.slice(0, found.index), text.slice(found.index)];
    // Settings such as `name = m1` are too common to be recognized within a sentence.
    if (found[0].endsWith('= ') && !/(?:^|: |\[)$/.test(before.slice(-3))) continue;
    const isZap = /^(?:"?\]|"|\s{0,9}$|\s{1,9}(?:\{|\[?[\w-]{1,60}=))/.test(message.slice(found[0].length));
    let spoken = isZap ? etcdStatements(found[0], fields) : NOTHING;
    const raft = raftStatement(message);
    if (spoken.length === 0) spoken = raft === undefined ? textStatements(message, false) : [raft];
    if (spoken.length === 0) continue;
    if (hasPrefix) readPrefix(line, before);
    if (raft !== undefined) line.group ??= groupIn(text);
    if (spoken.some(({ says }) => says.type !== 'fatal' && says.type !== 'signal')) line.kind = 'etcd';
    line.message = message;
    return spoken;
  }
  if (hasPrefix) readPrefix(line, /^.{0,200}?\d\d:\d\d:\d\d[\d.,:+Z-]{0,16}/.exec(text)?.[0] ?? '');
  if (PACKAGE.test(text) && !text.startsWith('etcdserver: request timed out')) line.kind ??= 'log';
  if (text.trim() !== '') line.message ||= text;
  const isFatal = line.isFatal && line.kind !== undefined;
  if (isFatal) return [{ by: line.memberId, says: endOf(`${beforeFields(text)} ${fields.text('error') ?? ''}`.trim()) }];
  return line.kind === undefined && isFatalMessage(text) ? [{ by: undefined, says: endOf(text) }] : NOTHING;
}

const beforeFields = (text: string): string => text.replace(/^\s{0,9}\[?"?/, '').split(/"?\]? ?[\t[{]/, 1)[0] ?? '';

/** The fields that follow a message in zap's console form (JSON) or in PD's form (`[key=value]`). */
function trailingFields(text: string): Fields | undefined {
  const json = /\s\{ ?"/.exec(text);
  if (json === null) return /[\s[][\w-]{1,60}=/.test(text) ? fieldsIn(logfmtPairs(text)) : undefined;
  let pairs: readonly Pair[] | undefined;
  const scanner = new JsonScanner((found) => {
    pairs ??= found;
  });
  scanner.feed(text, json.index + 1);
  scanner.end();
  return fieldsIn(pairs ?? scanner.unused);
}

function noteFields(line: OpenLine, fields: Fields): void {
  if (fields === NO_FIELDS) return;
  const id = fields.text('local-member-id');
  if (id !== undefined && /^[1-9a-f][\da-f]{0,15}$/.test(id)) {
    line.memberId = id;
    line.kind = 'etcd';
  }
}

/** Returns a structured record's statements. Compact JSON is passed as text, because the fields of most lines are never needed. */
function recordStatements(line: OpenLine, message: string, source: Fields | string): readonly AttributedStatement[] {
  line.title = message;
  line.fields = source;
  const raft = raftStatement(message);
  if (raft === undefined && !line.isFatal && !ZAP_MESSAGES.has(message)) return NOTHING;
  const fields = typeof source === 'string' ? fieldsOf(source) : source;
  if (raft !== undefined && (raft.by?.length ?? 16) < 8) {
    line.group ??= ['group', 'group-id', 'raft-group', 'region-id', 'range-id', 'shard', 'shard-id'].map(fields.text).find(Boolean);
  }
  const own = raft === undefined ? etcdStatements(message, fields) : [raft];
  if (own.length > 0) line.kind = 'etcd';
  if (!line.isFatal) return own;
  return [...own, { by: raft?.by ?? line.memberId, says: endOf(`${message} ${fields.text('error') ?? ''}`.trim()) }];
}
