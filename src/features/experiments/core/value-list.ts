/** Reads the values that a user types into the form. A list that could mean two things is refused. */

export type Unit = 'ms' | 'percent' | 'count';

/** The factor of each unit that may follow a number. */
const FACTORS: Record<Unit, ReadonlyMap<string, number>> = {
  ms: new Map(Object.entries({ ms: 1, s: 1_000, us: 0.001, μs: 0.001, 毫秒: 1, 秒: 1_000, 微秒: 0.001 })),
  percent: new Map([['%', 1]]),
  count: new Map(),
};

/** A number, which may have a thousands separator as in 1,500 or 10,000, and its unit. */
const VALUE = /^((?:[1-9],\d{3}|[1-9]\d{1,2},[05]00|\d+)(?:\.\d+)?)(\D*)$/;

/** Divides a list by one kind of separator. Returns nothing for `1,500` or `2,5` alone, which may be one value or two. */
function itemsOf(list: string, unit: Unit): readonly string[] {
  if (unit !== 'count' && /^\d+,\d{1,2}\D*$/.test(list)) return [];
  if (/^[1-9]\d{0,2},\d{3}\D*$/.test(list)) return [];
  const separator = [/\s*(?:,\s|[;、])\s*/, /\s+/].find((each) => each.test(list)) ?? ',';
  const items = list.split(separator);
  const mayHideThousands =
    separator === ',' && items.some((item, at) => /^\d{3}$/.test(item) && Number(items[at - 1]) < Number(items[at - 2]));
  return mayHideThousands ? [] : items;
}

/** Returns the values of a list such as `10, 500us, 1.5 s` in `unit`, or undefined if it is empty, malformed or ambiguous. */
export function valuesIn(list: string, unit: Unit): readonly number[] | undefined {
  const tidy = list
    .replaceAll('，', ', ')
    .normalize('NFKC')
    .toLowerCase()
    .replace(/(?<=\d)\s+(?=[\p{L}%,])|^\s+|[\s,;、]+$/gu, '');
  const values = itemsOf(tidy, unit).map((item) => {
    const [, digits, suffix = ''] = /^0\d/.test(item) ? [] : (VALUE.exec(item) ?? []);
    return { amount: Number(digits?.replace(',', '')), suffix, factor: suffix === '' ? 1 : (FACTORS[unit].get(suffix) ?? Number.NaN) };
  });
  const last = values.at(-1);
  // In `1, 2, 5 s`, the unit may be meant for all values.
  if (last === undefined || (last.factor !== 1 && values.some(({ amount, suffix }) => suffix === '' && amount > 0 && amount < last.amount)))
    return undefined;
  const numbers = values.map(({ amount, factor }) => Number((amount * factor).toPrecision(12)));
  return numbers.every(Number.isFinite) ? numbers : undefined;
}
