/** Parts of the patterns that recognise the headlines of steps, and what they capture. */

export const NODE = String.raw`node (\d+)`;
export const NUMBER = String.raw`(\d+)`;

export const numbersIn = (text) =>
  [...text.matchAll(/(\d+)(?:–(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: last - first + 1 }, (_, at) => +first + at),
  );
