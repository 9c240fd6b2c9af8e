/** Chinese: the number field. */
import type { Words } from '#view/text';
import type { NUMBER_INPUT_EN } from './en.ts';

export const NUMBER_INPUT_ZH: Words<typeof NUMBER_INPUT_EN> = {
  wrong: (name, typed, { least = 0, most, decimals = 0 }) => {
    const allowed = `${least} 到 ${most} 之间的${decimals === 0 ? '整数' : `数（最多 ${decimals} 位小数）`}`;
    return typed === '' ? `${name}：请输入 ${allowed}。` : `${name}：“${typed}”不是 ${allowed}。`;
  },
  comma: '三位数字之前的逗号有两种读法，请去掉它，或改用小数点。',
};
