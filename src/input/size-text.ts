const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** Such as "1.5 MiB", in every language. */
export function sizeText(bytes: number): string {
  let [value, unit] = [bytes, 0];
  for (; value >= 1_024 && unit < UNITS.length - 1; unit += 1) value /= 1_024;
  // Rounding up keeps a size just over a limit from reading like the limit.
  return `${Math.ceil(value * 10) / 10} ${UNITS[unit]}`;
}
