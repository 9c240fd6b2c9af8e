/** Chinese: outdated copies of lessons. */
import type { Words } from '#view/text';
import type { COPY_EN } from './en.ts';

export const COPY_ZH: Words<typeof COPY_EN> = {
  differs: (title) => `你在“教学”中的课程“${title}”与这里使用的副本不同。`,
  remedy: '如需替换副本，请在编辑器中选择“改用修改后的课程”。',
  update: '改用修改后的课程',
};
