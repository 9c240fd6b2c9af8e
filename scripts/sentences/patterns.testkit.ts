/** Parts of the patterns that recognise sentences, and what they capture. */

export const NODE = String.raw`node (\d+)`;
/** A long list is only counted. */
export const NODES = String.raw`(nodes? \d+(?:(?:, | and |–)\d+)*|\d+ nodes)`;
export const NUMBER = String.raw`(\d+)`;
/** A request's name, or a write in a log. */
export const NAME = String.raw`(\S*=.*?|the (?:read|deletion|addition|removal|update|demotion) of .*?|the membership change|entry \d+)`;
export const SHARE = String.raw`(\d+) of (\d+) (?:new and (\d+) of (\d+) old )?voters`;
export const MAJORITY = String.raw`(?:a majority is (\d+)|each needs a majority)`;

export const numbersIn = (text) =>
  [...text.matchAll(/(\d+)(?:–(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: last - first + 1 }, (_, at) => +first + at),
  );

const countIn = (text) => Number(/^(\d+) nodes$/.exec(text)?.[1] ?? Number.NaN);

/** Returns true if each of the named nodes passes. */
export function eachNode({ last }, text, passes) {
  if (countIn(text) > 0) return last.nodes.filter(passes).length >= countIn(text);
  return numbersIn(text).every((id) => passes(last.nodes[id - 1]));
}

/** Returns true if exactly the named nodes pass. */
export function exactlyNodes({ last }, text, passes) {
  const ids = last.nodes.filter(passes).map(({ id }) => id);
  return countIn(text) > 0 ? ids.length === countIn(text) : `${ids}` === `${numbersIn(text)}`;
}

/** Returns true if the text is that time, as rounded for the page. */
export function isDuration(text, micros) {
  const [, number, unit] = /([\d.]+) (m?s)/.exec(text);
  return unit === 's' ? Math.abs(number * 1e6 - micros) <= 50_000 : Math.abs(number * 1_000 - micros) <= 500;
}
