/** English: the number field. */
import type { NumberRange } from '#common';

export const NUMBER_INPUT_EN = {
  wrong: (name: string, typed: string, { least = 0, most, decimals = 0 }: NumberRange): string => {
    const range = `from ${least} to ${most}`;
    const allowed = decimals === 0 ? `a whole number ${range}` : `a number ${range}, in steps of ${1 / 10 ** decimals}`;
    return typed === '' ? `${name}: enter ${allowed}.` : `${name}: “${typed}” is not ${allowed}.`;
  },
  comma: 'A comma before three digits can be read in two ways, so leave it out or use a decimal point.',
};
