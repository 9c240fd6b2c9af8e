/** English: going to a step, a term, an index or a time. */
import type { Index, Term } from '#raft';
import type { FrameNumber } from '#sim';
import type { GoalKind } from '../../time/goto.ts';

const steps = (count: number) => (count === 1 ? '1 step' : `${count} steps`);

export const GOTO_EN = {
  title: 'Go to',
  field: 'Step, term, index or time',
  kinds: { step: 'Step', term: 'Term', index: 'Index', time: 'Seconds' } satisfies Record<GoalKind, string>,
  kindsTitle: 'A plain number means',
  go: 'Go',
  playOn: 'Play to that point',
  /** While nothing is typed: what can be. */
  examples: {
    step: 'a step',
    term: 'the first step of a term',
    index: 'where an index is first committed',
    time: 'a time, such as 0.5s or 500ms',
  } satisfies Record<GoalKind, string>,
  at: (step: FrameNumber, time: string) => `Step ${step}, ${time}`,
  away: (by: number) => (by === 0 ? 'the current step' : by < 0 ? `${steps(-by)} back` : `${steps(by)} ahead`),
  committed: (index: Index, appended: FrameNumber) => `Index ${index} is first committed here; it was first appended at step ${appended}.`,
  appended: (index: Index) => `Index ${index} is first appended here; no node has committed it yet.`,
  aheadStep: (step: FrameNumber, head: FrameNumber) => `The run has reached step ${head}. It will play to step ${step}.`,
  aheadTime: (time: string, end: string) => `The run has reached ${end}. It will play to the first event at or after ${time}.`,
  nowhere: {
    term: (reached: Term) => `The run has not reached this term: the highest so far is ${reached}.`,
    skipped: (reached: Term) => `No node was ever in this term; it was skipped. The highest term is ${reached}.`,
    index: (reached: Index) => (reached === 0 ? 'No log has an entry yet.' : `No log has this entry: the last index so far is ${reached}.`),
    firstIndex: (first: Index) => `The first index is ${first}.`,
    tooManySteps: (most: number) => `A run has at most ${most} steps.`,
    tooLate: (latest: string) => `This is too far beyond the end of the run: the latest possible time is ${latest}.`,
  },
  unreadable: 'Not a valid position. Enter a number, or #120, t2, i1, 0.5s or 1500ms.',
};
