/**
 * Reads logs of MIT's 6.5840 labs, where one file holds all servers. The format of "Debugging by Pretty Printing" (time in 0.1 ms, topic,
 * server, text) is detected, and any other needs a pattern from the user. Students write their own messages, so common phrases are matched.
 */
import type { MemberId, Statement } from '../facts.ts';
import type { Cue } from '../order/cues.ts';
import { MILLISECOND, SECOND } from '../time.ts';
import type { OpenLine } from './open-line.ts';

const PRETTY = /^(\d{5,12}) [A-Z][A-Z0-9]{2,3} S(\d{1,4}) /;
const SERVER = /\b(?:S|server |peer |node )(\d{1,4})\b/;
const TERM = /\bT(?:erm)?[ :=]{0,2}(\d{1,9})\b/i;
/** Finds the new term in a message such as `Term is higher, updating (2 > 1)`. */
const NEW_TERM = /(?:\(|higher term )(\d{1,9})(?: >|\b)/;

const LEADS = /achieved majority|(?:becomes?|became|converting to|now|elected) (?:the )?(?:new )?leader/i;
const CAMPAIGNS = /(?:becomes?|became|converting to|starting|starts|calling) (?:an? )?(?:new )?(?:candidate|election)/i;
const VOTES = /(?:granting|grants|granted) (?:\w{2,3} )?vote (?:to|for)|vote[sd]? for/i;
const GETS_VOTE = /(?:got|received) vote/i;
const STEPS_DOWN = /higher|(?:becomes?|became|converting to) follower/i;
const HEARS_LEADER = /received (?:AppEnt|heartbeat|append)/i;
const NETWORK = /^(?:\W{0,9}test\W{0,3} ?)(?:S(\d{1,4}) )?(dis)?connect(?:ed)?(?:\((\d{1,4})\))?/i;

/**
 * Reads a timestamp, a time of day or an elapsed time. An elapsed time is in seconds if it has a decimal point, and else in milliseconds.
 */
function readTime(line: OpenLine, written: string): void {
  const { stamp } = line;
  if (stamp.read(written, 0) || stamp.read(`2000-01-01 ${written}`, 0)) return line.take(stamp);
  if (!/^\d{1,9}(?:\.\d{1,9})?$/.test(written)) return;
  line.at = Math.round(Number(written) * (written.includes('.') ? SECOND : MILLISECOND));
  line.precision = MILLISECOND;
  line.hasYear = true;
}

type Happening = 'leads' | 'campaigns' | 'gets-vote' | 'votes' | 'hears-leader' | 'steps-down' | 'other';

function happeningIn(text: string, namesOther: boolean): Happening {
  if (LEADS.test(text)) return 'leads';
  if (CAMPAIGNS.test(text)) return 'campaigns';
  if (namesOther && GETS_VOTE.test(text)) return 'gets-vote';
  if (namesOther && VOTES.test(text)) return 'votes';
  if (HEARS_LEADER.test(text)) return 'hears-leader';
  return STEPS_DOWN.test(text) ? 'steps-down' : 'other';
}

function networkCue(by: MemberId, connected: boolean): Cue {
  return { by, key: `${by} network ${connected}`, isRoutine: false, statements: () => [{ type: 'network', connected }] };
}

/** Reads lab lines. Their cues remember each server's term and each term's leader, because many lines omit them. */
export class LabServers {
  readonly #pattern: RegExp | undefined;
  readonly #terms = new Map<MemberId, number>();
  readonly #leaders = new Map<number, MemberId>();
  readonly #follows = new Map<MemberId, MemberId | undefined>();

  /** `pattern` must have the named groups `member` and `text`, and may have `time` and `term`. */
  constructor(pattern: RegExp | undefined) {
    this.#pattern = pattern;
  }

  /** Returns the line's cue and sets its time and writer. Returns undefined if it is not a lab's line. */
  read(line: OpenLine): Cue | undefined {
    if (this.#pattern === undefined && !PRETTY.test(line.text)) return undefined;
    const network = NETWORK.exec(line.text.replace(PRETTY, 'test S$2 '));
    const found = PRETTY.exec(line.text);
    if (found !== null) {
      line.at = Number(found[1]) * (MILLISECOND / 10);
      line.precision = MILLISECOND / 10;
      line.hasYear = true;
      line.writer = `S${found[2]}`;
      if (network !== null) return this.#network(line, network);
      return this.#cueIn(line.writer, line.text.slice(found[0].length), undefined);
    }
    if (this.#pattern === undefined) return undefined;
    if (network !== null) return this.#network(line, network);
    const parts = this.#pattern.exec(line.text.slice(0, 2_000))?.groups;
    if (parts?.member === undefined) return undefined;
    readTime(line, parts.time ?? '');
    line.writer = `S${parts.member.replace(/\D/g, '')}`;
    return this.#cueIn(line.writer, parts.text ?? '', parts.term);
  }

  #network(line: OpenLine, found: RegExpExecArray): Cue {
    line.writer = `S${found[1] ?? found[3] ?? ''}`;
    return networkCue(line.writer, found[2] === undefined);
  }

  #cueIn(by: MemberId, text: string, written: string | undefined): Cue {
    const newer = STEPS_DOWN.test(text) ? NEW_TERM.exec(text)?.[1] : undefined;
    const term = newer ?? TERM.exec(text)?.[1] ?? written;
    const other = SERVER.exec(text)?.[1];
    const happening = happeningIn(text, other !== undefined);
    const peer = happening === 'votes' || happening === 'gets-vote' ? `S${other}` : '';
    return this.#cueOf(by, happening, term === undefined ? undefined : Number(term), peer);
  }

  #cueOf(by: MemberId, happening: Happening, written: number | undefined, peer: MemberId): Cue {
    return {
      by,
      key: `${by} ${happening} ${written} ${peer}`,
      isRoutine: happening === 'other' || happening === 'hears-leader',
      statements: () => {
        const term = written ?? this.#terms.get(by) ?? 0;
        this.#terms.set(by, term);
        return this.#statements(by, happening, term, peer);
      },
    };
  }

  #statements(by: MemberId, happening: Happening, term: number, peer: MemberId): readonly Statement[] {
    switch (happening) {
      case 'leads':
        this.#leaders.set(term, by);
        return [{ type: 'role', role: 'leader', term }, ...this.#following(by, by, term)];
      case 'campaigns':
        return [{ type: 'campaign', term: term - 1 }, { type: 'role', role: 'candidate', term }, ...this.#following(by, undefined, term)];
      case 'gets-vote':
        return [{ type: 'heard', pre: false, granted: true, from: peer, term }];
      case 'votes':
        // Some labs do not log heartbeats, so assume that a voter follows its candidate.
        return [
          { type: 'answered', pre: false, answer: 'cast', candidate: peer, term, last: { term: 0, index: 0 }, vote: peer },
          ...this.#following(by, peer, term),
        ];
      case 'hears-leader':
        return this.#following(by, this.#leaders.get(term), term);
      case 'steps-down':
        return [{ type: 'role', role: 'follower', term }, ...this.#following(by, undefined, term)];
      case 'other':
        return [];
    }
  }

  /** Returns a `follows` statement only if the leader has changed, because heartbeats repeat it many times a second. */
  #following(by: MemberId, leader: MemberId | undefined, term: number): readonly Statement[] {
    if (this.#follows.get(by) === leader) return [];
    this.#follows.set(by, leader);
    return [{ type: 'follows', leader, term }];
  }
}
