/** English: outdated copies of lessons. */

export const COPY_EN = {
  differs: (title: string): string => `Your lesson “${title}” in Teach differs from the copy that is used here.`,
  remedy: 'To replace the copy, choose “Use the edited lesson” in the editor.',
  update: 'Use the edited lesson',
};
