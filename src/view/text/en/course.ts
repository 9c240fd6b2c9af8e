/** English: the course. What lessons say stands in their own files (scenario/course). */
export const COURSE_EN = {
  course: 'Learn Raft',
  about: 'Short lessons on a running cluster. Predict what happens next, then watch the cluster do it.',
  kinds: { lessons: 'Lessons', practice: 'Practice', challenges: 'Challenges', misconceptions: 'Common misconceptions' },
  begun: 'in progress',
  forget: 'Reset my progress',
  peopleSay: (wrong: string) => `“${wrong}”`,
  all: 'Lessons and challenges',
  /** For screen readers: the part of the page. */
  label: 'Lesson',
  title: (number: string | undefined, title: string) => (number === undefined ? title : `${number}. ${title}`),
  challenge: (number: number, title: string) => `Challenge ${number}. ${title}`,
  /** Without its name, which may be the answer. */
  step: (place: number, of: number) => `Step ${place} of ${of}`,
  /** How its question was answered. */
  answers: { shown: 'answer shown', guessed: 'answered incorrectly', right: 'answered correctly' },
  back: 'Previous step',
  leave: 'Leave the lesson',
  goOn: 'Continue',
  /** Before what is said of it. */
  named: (name: string) => `${name}.`,
  doIt: 'Do it for me',
  /** Where it goes on by itself. */
  stay: 'Stay here',
  /** In panels that show what comes. */
  notYet: 'This panel is hidden until you answer the lesson’s question.',
  /** Instead of a guess. */
  show: 'Show me',
  /** After a question. */
  pick: 'Click a node.',
  submit: 'Submit answer',
  answeredBefore: 'You have answered this question.',
  watch: 'Watch what happens…',
  right: 'Correct.',
  wrong: (chosen: string, answer: string) => `Not quite. You chose ${chosen}; the answer is ${answer}.`,
  /** After "Show me". */
  answer: (answer: string) => `The answer is ${answer}.`,
  /** A choice within a sentence. */
  choice: (text: string) => `“${text}”`,
  /** Nodes within a sentence; any one of them is a correct answer. */
  anyNode: (ids: readonly number[]) => `node ${ids.length > 1 ? `${ids.slice(0, -1).join(', ')} or ` : ''}${ids.at(-1)}`,
  again: 'Replay',
  why: 'Why?',
  done: 'Lesson complete.',
  score: (right: number, of: number) => `Correct answers: ${right} of ${of}.`,
  explained: 'This lesson explains the topic in full:',
  another: 'Another question',
  challenges: 'Challenges',
  try: 'Try it yourself',
  copy: 'Copy the link',
  copied: 'Copied',
  used: (used: number, best: number) => `Commands: ${used} (best known: ${best})`,
  solved: (used: number, best: number) =>
    used < best
      ? 'Solved with fewer commands than the best known solution. Please share it.'
      : used === best
        ? 'Solved. No shorter solution is known.'
        : `Solved with ${used} commands. It can be done with ${best}.`,
  refused: (command: string) => `“${command}” is not allowed in this challenge. Undo it or start again.`,
  otherSetup: 'This run does not begin with the challenge’s setup. Undo or start again.',
  editCopy: 'Edit a copy',
  create: 'Create your own lesson',
  broken: 'This lesson cannot be played.',
  unknown: (name: string) => `This version of Flotilla has no lesson “${name}”.`,
  /** The checklist of a challenge's goal. */
  parts: { label: 'Goal progress', met: 'Met:', unmet: 'Not met:' },
  /** Both in seconds. */
  held: (held: string, needed: string) => `Held for ${held} of ${needed} s (simulated)`,
  share: 'Share my solution',
  restart: 'Start again',
  hint: 'Hint',
};
