/** The state of the line that is being read: its writer, its time, and whether it is etcd's. */
import type { Level } from '../facts.ts';
import { MINUTE, type Micros, SECOND, Stamp, withYear } from '../time.ts';
import type { Fields } from './zap.ts';

const QUARTER = 15 * MINUTE;
const MAX_WRITER = 200;

const quarters = (span: Micros): Micros => QUARTER * Math.round(span / QUARTER);

/** The information in a prefix other than its times. */
export interface Origin {
  readonly writer: string;
  readonly program: string | undefined;
  readonly pid: number | undefined;
  readonly isFatal: boolean;
  readonly level: Level | undefined;
}

/** One object serves all lines of a file. */
export class OpenLine {
  text = '';
  /** The writer's name according to the wrappers, as words: a host, a pod, a member of a test. */
  writer = '';
  /** The program that syslog or the journal names. */
  program = '';
  /** The id of that program's process. */
  pid: number | undefined;
  /** NaN if the line has no time. */
  at: Micros = Number.NaN;
  precision: Micros = SECOND;
  hasZone = false;
  hasYear = false;
  /** The only time is a wrapper's, which lacks its year or zone. */
  isWrapperTime = false;
  /** How far the record's own time is from such a wrapper's time. NaN unless the line has both. */
  wrapperOffset: Micros = Number.NaN;
  isFatal = false;
  /** Undefined for `info` and below. The record's own level replaces a wrapper's, which may mark all of standard error. */
  level: Level | undefined;
  /** The record lacks its end. */
  isCut = false;
  /** The record's message without its fields. */
  title = '';
  /** The record's fields, or the compact JSON that holds them. */
  fields: Fields | string | undefined;
  /** Where the fields begin in compact JSON: zap writes them after the message. */
  fieldsStart = 0;
  /** `etcd`: only etcd or its Raft library writes such a line. `log`: it has the form of a log record, which other programs share. */
  kind: 'etcd' | 'log' | undefined;
  /** The record's `local-member-id`. */
  memberId: string | undefined;
  /** The Raft group, in programs that run several. */
  group: string | undefined;
  /** The record without its wrappers and header. */
  message = '';
  /** Scratch space for reading times. */
  readonly stamp = new Stamp();
  /** Prefixes that have been read, without their times. */
  readonly origins = new Map<string, Origin>();
  readonly #latest: Micros;

  /** A time without a year gets the last year that puts it before `latest`. */
  constructor(latest: Micros) {
    this.#latest = latest;
  }

  open(text: string): void {
    this.text = text;
    this.writer = '';
    this.program = '';
    this.pid = undefined;
    this.at = Number.NaN;
    this.precision = SECOND;
    this.hasZone = false;
    this.hasYear = false;
    this.isWrapperTime = false;
    this.wrapperOffset = Number.NaN;
    this.isFatal = false;
    this.level = undefined;
    this.isCut = false;
    this.title = '';
    this.fields = undefined;
    this.fieldsStart = 0;
    this.kind = undefined;
    this.memberId = undefined;
    this.group = undefined;
    this.message = '';
  }

  addWriter(words: string): void {
    if (words !== '') this.writer = (this.writer === '' ? words : `${this.writer} ${words}`).slice(0, MAX_WRITER);
  }

  /** Notes a time, from the outermost wrapper inwards. The inner time wins; the outer one supplies a missing zone or fraction. */
  take(stamp: Stamp, isWrapper = false): void {
    const outer = this.at;
    if (Number.isNaN(outer)) {
      this.at = stamp.hasYear ? stamp.at : withYear(stamp.at, this.#latest);
      this.precision = stamp.precision;
      this.hasZone = stamp.hasZone;
      this.hasYear = stamp.hasYear;
      this.isWrapperTime = !stamp.hasYear || (isWrapper && !stamp.hasZone);
      return;
    }
    if (!stamp.hasYear) return;
    const offset = quarters(stamp.at - outer);
    const isLocal = !stamp.hasZone && this.hasZone;
    const inner = isLocal ? stamp.at - offset : stamp.at;
    const aligned = isLocal ? outer : outer + offset;
    const isRefined = stamp.precision >= SECOND && this.precision < SECOND && aligned >= inner && aligned < inner + SECOND;
    if (this.isWrapperTime) this.wrapperOffset = offset;
    this.at = isRefined ? aligned : inner;
    if (!isRefined) this.precision = stamp.precision;
    this.hasZone ||= stamp.hasZone;
    this.hasYear = true;
    this.isWrapperTime = false;
  }
}
