/** The texts of the number field, which load with it. */
import type { NumberRange } from '#common';
import type { Words } from '#view/text';

const EN = {
  wrong: (name: string, typed: string, { least = 0, most, decimals = 0 }: NumberRange): string => {
    const range = `from ${least} to ${most}`;
    const allowed = decimals === 0 ? `a whole number ${range}` : `a number ${range}, in steps of ${1 / 10 ** decimals}`;
    return typed === '' ? `${name}: enter ${allowed}.` : `${name}: “${typed}” is not ${allowed}.`;
  },
};

const ZH: Words<typeof EN> = {
  wrong: (name, typed, { least = 0, most, decimals = 0 }) => {
    const allowed = `${least} 到 ${most} 之间的${decimals === 0 ? '整数' : `数（最多 ${decimals} 位小数）`}`;
    return typed === '' ? `${name}：请输入 ${allowed}。` : `${name}：“${typed}”不是 ${allowed}。`;
  },
};

export const NUMBER_INPUT_WORDS = { en: { numberInput: EN }, zh: { numberInput: ZH } };
