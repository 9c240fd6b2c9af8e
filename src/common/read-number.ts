/** Reads a number as a user has typed it. */

export interface NumberRange {
  /** 0 by default. */
  readonly least?: number;
  readonly most: number;
  /** The most digits after the decimal mark; 0 by default. */
  readonly decimals?: number;
  /** A unit that may follow the number. */
  readonly unit?: string;
}

/**
 * Returns undefined unless the text is exactly a number of the range. It may have full-width digits and a decimal comma.
 * A comma before three digits is refused, because it could also separate thousands.
 */
export function readNumber(text: string, { least = 0, most, decimals = 0, unit = '' }: NumberRange): number | undefined {
  const typed = text.normalize('NFKC').replace('。', '.').trim();
  const digits = typed.endsWith(unit) ? typed.slice(0, typed.length - unit.length).trimEnd() : typed;
  const match = /^(?=.*\d)\d*(?:\.(\d*)|,(\d{0,2}))?$/.exec(digits);
  if (match === null || (match[1] ?? match[2] ?? '').length > decimals) return undefined;
  const number = Number(digits.replace(',', '.'));
  return number >= least && number <= most ? number : undefined;
}
