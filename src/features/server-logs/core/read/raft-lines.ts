/** Raft's own lines: the texts are the same from etcd 3.0 to 3.7, and differ by some words in 2.x. */
import type { LastEntry, MemberId, Role, Statement } from '../facts.ts';

export interface Spoken {
  readonly by: MemberId | undefined;
  readonly says: Statement;
}

/** What the words behind the id mean; `of` reads the parts that were found. */
interface Rule {
  readonly form: RegExp;
  readonly of: (parts: Parts) => Statement;
}

class Parts {
  readonly #found: RegExpExecArray;

  constructor(found: RegExpExecArray) {
    this.#found = found;
  }

  text(at: number): string {
    return this.#found[at] ?? '';
  }

  number(at: number): number {
    return Number(this.#found[at] ?? 0);
  }

  /** Two numbers: term, then index. */
  entry(at: number): LastEntry {
    return { term: this.number(at), index: this.number(at + 1) };
  }
}

const TERM = String.raw`at term (\d{1,15})`;
const ID = '([0-9a-f]{1,16})';
const ENTRY = String.raw`\[logterm: (\d{1,15}), index: (\d{1,15})`;

/** By the first word behind the writer's id. Every form is read from its beginning and never goes back further than a number. */
const BY_WORD: Readonly<Record<string, readonly Rule[]>> = {
  became: [
    {
      form: new RegExp(`^became (follower|pre-candidate|candidate|leader) ${TERM}`),
      of: (parts) => ({ type: 'role', role: parts.text(1) as Role, term: parts.number(2) }),
    },
  ],
  is: [{ form: new RegExp(`^is starting a new election ${TERM}`), of: (parts) => ({ type: 'campaign', term: parts.number(1) }) }],
  '[logterm:': [
    {
      form: new RegExp(`^${ENTRY}\\] sent (?:Msg(Pre)?Vote|vote) request to ${ID} ${TERM}`),
      of: (parts) => ({
        type: 'asked',
        pre: parts.text(3) !== '',
        to: parts.text(4),
        term: parts.number(5),
        last: parts.entry(1),
      }),
    },
    {
      form: new RegExp(
        `^${ENTRY}, vote: ${ID}\\] (cast|rejected|ignored|voted) (?:Msg(Pre)?Vote |vote )?(?:for|from) ${ID} ${ENTRY}\\] ${TERM}`,
      ),
      of: (parts) => ({
        type: 'answered',
        pre: parts.text(5) !== '',
        answer: parts.text(4) === 'voted' ? 'cast' : (parts.text(4) as 'cast' | 'rejected' | 'ignored'),
        candidate: parts.text(6),
        term: parts.number(9),
        // A member that is cut off is refused a million times.
        ...(parts.text(4) === 'ignored' ? {} : { last: parts.entry(1) }),
        vote: parts.text(3),
      }),
    },
  ],
  received: [
    {
      form: new RegExp(`^received (?:Msg(Pre)?VoteResp|vote) (rejection )?from ${ID} ${TERM}`),
      of: (parts) => ({
        type: 'heard',
        pre: parts.text(1) !== '',
        granted: parts.text(2) === '',
        from: parts.text(3),
        term: parts.number(4),
      }),
    },
  ],
  '[term:': [
    {
      form: new RegExp(
        `^\\[term: (\\d{1,15})\\] (received|ignored) a (\\w{1,40}) message with (?:higher|lower) term from ${ID} \\[term: (\\d{1,15})\\]`,
      ),
      of: (parts) => {
        const sent = { message: parts.text(3), from: parts.text(4), term: parts.number(5) };
        return parts.text(2) === 'received' ? { type: 'higher-term', ...sent, ownTerm: parts.number(1) } : { type: 'lower-term', ...sent };
      },
    },
  ],
  '[term': [
    {
      form: new RegExp(`^\\[term \\d{1,15}\\] starts to transfer leadership to ${ID}`),
      of: (parts) => ({ type: 'transfer', to: parts.text(1) }),
    },
    {
      form: new RegExp(`^\\[term \\d{1,15}\\] received MsgTimeoutNow from ${ID}`),
      of: (parts) => ({ type: 'timeout-now', from: parts.text(1) }),
    },
  ],
  no: [{ form: new RegExp(`^no leader ${TERM}`), of: (parts) => ({ type: 'no-leader', term: parts.number(1) }) }],
  stepped: [{ form: /^stepped down to follower since quorum is not active/, of: () => ({ type: 'no-quorum' }) }],
  switched: [
    {
      form: /^switched to configuration voters=\(([\d ]{0,1000}\)(?:&&\([\d ]{0,1000}\))?)(?!&)/,
      of: (parts) => ({ type: 'voters', voters: votersOf(parts.text(1)) }),
    },
  ],
  '[commit:': [
    {
      form: /^\[commit: (\d{1,15})(?:, lastindex: \d{1,15}, lastterm: \d{1,15})?\] restored snapshot \[index: (\d{1,15})/,
      of: (parts) => ({ type: 'restored', commit: parts.number(1), index: parts.number(2) }),
    },
  ],
};

const STARTED = new RegExp(
  String.raw`^newRaft ${ID} \[peers: \[([^\]]*)\], term: (\d{1,15}), commit: (\d{1,15}), applied: (\d{1,15}), lastindex: (\d{1,15}), lastterm: (\d{1,15})`,
);
const FOLLOWS = new RegExp(`^raft\\.node: ${ID} (elected leader|changed leader from ${ID} to|lost leader) ${ID} ${TERM}`);
const OUT_OF_RANGE = /^(?:panic: )?tocommit\((\d{1,15})\) is out of range \[lastIndex\((\d{1,15})\)\]/;

/** The source of a pattern that finds where one of Raft's messages begins. */
export const RAFT_BEGINNING = String.raw`[0-9a-f]{1,16} (?=became |is starting |\[logterm: |received |\[term|no leader |stepped |switched |\[commit: )|newRaft |raft\.node: |tocommit\(`;

/** Decimal here, hexadecimal everywhere else. Of a joint configuration both halves are members. */
function votersOf(list: string): readonly MemberId[] {
  const ids = list.match(/\d{1,20}/g) ?? [];
  return [...new Set(ids.map((id) => BigInt(id).toString(16)))];
}

/** What a line of Raft states; undefined: it is none, or says nothing that is needed here. */
export function raftStatement(message: string): Spoken | undefined {
  if (message.startsWith('tocommit(') || message.startsWith('panic: tocommit(')) return beyondItsLog(message);
  const space = message.indexOf(' ');
  if (space < 1 || space > 17) return undefined;
  const id = message.slice(0, space);
  if (id === 'newRaft') return started(message);
  if (id === 'raft.node:') return followed(message);
  const next = message.indexOf(' ', space + 1);
  const word = message.slice(space + 1, next < 0 ? message.length : next);
  const rules = Object.hasOwn(BY_WORD, word) ? BY_WORD[word] : undefined;
  if (rules === undefined || !/^[0-9a-f]{1,16}$/.test(id)) return undefined;
  const rest = message.slice(space + 1);
  for (const { form, of } of rules) {
    const found = form.exec(rest);
    if (found !== null) return { by: id, says: of(new Parts(found)) };
  }
  return undefined;
}

function started(message: string): Spoken | undefined {
  const found = STARTED.exec(message);
  if (found === null) return undefined;
  const parts = new Parts(found);
  const [term, commit, applied] = [parts.number(3), parts.number(4), parts.number(5)];
  const last = { term: parts.number(7), index: parts.number(6) };
  // A restore writes one entry of term 1 for each member, and a Raft snapshot of them. A new cluster has no snapshot that early.
  const isRestored = term === 1 && last.term === 1 && applied === last.index && applied === parts.text(2).split(',').length;
  return { by: parts.text(1), says: { type: 'raft-start', term, commit, last, ...(isRestored && { isRestored }) } };
}

function followed(message: string): Spoken | undefined {
  const found = FOLLOWS.exec(message);
  if (found === null) return undefined;
  const parts = new Parts(found);
  const isLost = parts.text(2) === 'lost leader';
  const was = isLost ? parts.text(4) : parts.text(3);
  const says = { type: 'follows', leader: isLost ? undefined : parts.text(4), term: parts.number(5) } as const;
  return { by: parts.text(1), says: was === '' ? says : { ...says, was } };
}

function beyondItsLog(message: string): Spoken | undefined {
  const found = OUT_OF_RANGE.exec(message);
  return found === null ? undefined : { by: undefined, says: { type: 'out-of-range', commit: Number(found[1]), last: Number(found[2]) } };
}
