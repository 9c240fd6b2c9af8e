/** Parses and formats log times, as microseconds since 1970 on the writer's clock. It uses neither `Date` nor regular expressions. */

/** A time or a duration in microseconds. */
export type Micros = number;

export const MILLISECOND = 1_000;
export const SECOND = 1_000_000;
export const MINUTE = 60 * SECOND;
export const DAY = 1_440 * MINUTE;

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec';

/** Returns the number of days since 1 January 1970 in the Gregorian calendar. */
function daysSince1970(year: number, month: number, day: number): number {
  // Years begin in March, so that a leap day is the last one.
  const shifted = month <= 2 ? year - 1 : year;
  const dayOfYear = Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 1;
  const leapDays = Math.floor(shifted / 4) - Math.floor(shifted / 100) + Math.floor(shifted / 400);
  return 365 * shifted + leapDays + dayOfYear - 719_468;
}

function startOf(year: number): Micros {
  return daysSince1970(year, 1, 1) * DAY;
}

function yearOf(at: Micros): number {
  const guess = 1970 + Math.floor(at / (365.2425 * DAY));
  if (at < startOf(guess)) return guess - 1;
  return at >= startOf(guess + 1) ? guess + 1 : guess;
}

/** Formats a time as `2026-12-17T15:23:01.525Z`, rounded to the millisecond. */
export function isoTime(at: Micros): string {
  const whole = Math.round(at / MILLISECOND) * MILLISECOND;
  const year = yearOf(whole);
  let month = 12;
  while (month > 1 && daysSince1970(year, month, 1) * DAY > whole) month -= 1;
  const sinceMonth = whole - daysSince1970(year, month, 1) * DAY;
  const two = (value: number) => `${Math.floor(value)}`.padStart(2, '0');
  const date = `${`${year}`.padStart(4, '0')}-${two(month)}-${two(1 + sinceMonth / DAY)}`;
  const inDay = sinceMonth % DAY;
  const clock = [inDay / (60 * MINUTE), (inDay / MINUTE) % 60, (inDay / SECOND) % 60].map(two).join(':');
  return `${date}T${clock}.${`${(inDay / MILLISECOND) % 1_000}`.padStart(3, '0')}Z`;
}

const isDigit = (code: number) => code >= 48 && code <= 57;

/** Reads a number of exactly `count` digits, or returns -1 if the text has none there. */
function digits(text: string, from: number, count: number): number {
  let value = 0;
  for (let i = from; i < from + count; i++) {
    const code = text.charCodeAt(i);
    if (!isDigit(code)) return -1;
    value = 10 * value + code - 48;
  }
  return value;
}

/** A timestamp parser that holds its latest result. One object is reused for millions of lines. */
export class Stamp {
  at: Micros = 0;
  /** The true moment lies in [at, at + precision). */
  precision: Micros = 0;
  hasZone = false;
  hasYear = false;
  /** The index of the first character after the timestamp. */
  end = 0;

  /**
   * Reads `2026-12-17T15:22:51.467Z`, `2026/12/17 15:22:53` or `Dec 17 15:23:22`, with an optional fraction. The first two may have a zone.
   */
  read(text: string, from: number): boolean {
    const code = text.charCodeAt(from);
    return isDigit(code) ? this.#dated(text, from) : this.#monthNamed(text, from);
  }

  /** Reads `1660799998.7567253`, or whole milliseconds, microseconds or nanoseconds. */
  readUnix(text: string, from: number): boolean {
    const seconds = digits(text, from, 10);
    if (seconds < 0) return false;
    this.#set(seconds * SECOND, true);
    this.#fraction(text, from + 10, isDigit(text.charCodeAt(from + 10)));
    this.hasZone = true;
    return true;
  }

  #dated(text: string, from: number): boolean {
    const between = text.charCodeAt(from + 4);
    if ((between !== 45 && between !== 47) || text.charCodeAt(from + 7) !== between) return false;
    const [year, month, day] = [digits(text, from, 4), digits(text, from + 5, 2), digits(text, from + 8, 2)];
    if (year < 1 || month < 1 || month > 12 || day < 1 || day > 31) return false;
    if (!this.#clock(text, from + 11, daysSince1970(year, month, day) * DAY, true)) return false;
    this.#zone(text);
    return true;
  }

  /** Reads a time without a year. It uses the leap year 1972, so that 29 February is valid, until `withYear` replaces it. */
  #monthNamed(text: string, from: number): boolean {
    const month = MONTHS.indexOf(text.slice(from, from + 3));
    if (month < 0 || month % 3 !== 0 || text.charCodeAt(from + 3) !== 32) return false;
    const tens = text.charCodeAt(from + 4) === 32 ? 0 : digits(text, from + 4, 1);
    const ones = digits(text, from + 5, 1);
    if (tens < 0 || ones < 0) return false;
    return this.#clock(text, from + 7, daysSince1970(1972, month / 3 + 1, 10 * tens + ones) * DAY, false);
  }

  #clock(text: string, from: number, midnight: Micros, hasYear: boolean): boolean {
    const [hour, minute, second] = [digits(text, from, 2), digits(text, from + 3, 2), digits(text, from + 6, 2)];
    if (hour < 0 || minute < 0 || second < 0 || text.charCodeAt(from + 2) !== 58 || text.charCodeAt(from + 5) !== 58) return false;
    this.#set(midnight + ((60 * hour + minute) * 60 + second) * SECOND, hasYear);
    this.#fraction(text, from + 8);
    return true;
  }

  #set(at: Micros, hasYear: boolean): void {
    this.at = at;
    this.precision = SECOND;
    this.hasYear = hasYear;
    this.hasZone = false;
  }

  /** Reads a fraction such as `.03824`, whose trailing zeros may be omitted. Digits beyond microseconds are skipped. */
  #fraction(text: string, end: number, lacksPoint = false): void {
    this.end = end;
    const from = lacksPoint ? end - 1 : end;
    const point = text.charCodeAt(from);
    if ((point !== 46 && point !== 44 && !lacksPoint) || !isDigit(text.charCodeAt(from + 1))) return;
    let unit = SECOND;
    let i = from + 1;
    for (; isDigit(text.charCodeAt(i)) && i < from + 10; i++) {
      if (unit === 1) continue;
      unit /= 10;
      this.at += unit * (text.charCodeAt(i) - 48);
    }
    this.precision = Math.min(unit, MILLISECOND);
    this.end = i;
  }

  /** Reads a zone such as `Z`, `+05:30` or `+0530`, which may follow a space. */
  #zone(text: string): void {
    const sign = text.charCodeAt(this.end) === 32 ? this.end + 1 : this.end;
    const code = text.charCodeAt(sign);
    if (code === 90) {
      this.hasZone = true;
      this.end = sign + 1;
      return;
    }
    if (code !== 43 && code !== 45) return;
    const hours = digits(text, sign + 1, 2);
    const colon = text.charCodeAt(sign + 3) === 58 ? 1 : 0;
    const minutes = digits(text, sign + 3 + colon, 2);
    if (hours < 0 || minutes < 0) return;
    this.at += (code === 43 ? -1 : 1) * (60 * hours + minutes) * MINUTE;
    this.hasZone = true;
    this.end = sign + 5 + colon;
  }
}

/** Moves a time that was read without a year into the last year in which it is not after `latest`. */
export function withYear(at: Micros, latest: Micros): Micros {
  const inLeapYear = at - startOf(1972);
  const inYear = (year: number) => {
    const isLeap = startOf(year + 1) - startOf(year) === 366 * DAY;
    return startOf(year) + inLeapYear - (isLeap || inLeapYear < 60 * DAY ? 0 : DAY);
  };
  const year = yearOf(latest);
  return inYear(year) <= latest ? inYear(year) : inYear(year - 1);
}
