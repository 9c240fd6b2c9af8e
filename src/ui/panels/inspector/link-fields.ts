/** Converts between a link's values and the texts of its form. */

/** `scale` turns a field's number into the command's whole units, and `most` is the field's largest number. */
export const FIELDS = {
  latency: { scale: 1_000, most: 10_000, unit: 'ms' },
  jitter: { scale: 1_000, most: 10_000, unit: 'ms' },
  loss: { scale: 10, most: 100, unit: '%' },
  duplicate: { scale: 10, most: 100, unit: '%' },
} as const;

export type FieldName = keyof typeof FIELDS;
type Fields<Value> = Readonly<Record<FieldName, Value>>;

export const FIELD_NAMES = Object.keys(FIELDS) as readonly FieldName[];

export function writeLinkFields(link: Fields<number>): Fields<string> {
  return Object.fromEntries(FIELD_NAMES.map((name) => [name, `${link[name] / FIELDS[name].scale}`])) as Fields<string>;
}

/** Returns the values, or the name of the first field that is wrong. A number may have a decimal comma, and the field's own unit. */
export function readLinkFields(texts: Fields<string>): Fields<number> | FieldName {
  const values = FIELD_NAMES.map((name) => [name, readField(texts[name], FIELDS[name])] as const);
  return values.find(([, value]) => value === undefined)?.[0] ?? (Object.fromEntries(values) as Fields<number>);
}

function readField(text: string, { scale, most, unit }: (typeof FIELDS)[FieldName]): number | undefined {
  // A comma before three digits could also separate thousands.
  const [, digits] = new RegExp(`^(\\d+|\\d*\\.\\d+|\\d*,\\d{1,2}) ?(?:${unit})?$`).exec(text.normalize('NFKC').trim()) ?? [];
  const number = Number(digits?.replace(',', '.'));
  const value = Math.round(number * scale);
  return number <= most && value / scale === number ? value : undefined;
}
