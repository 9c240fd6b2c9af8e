/** English: two branches side by side. */
import type { Index, Term } from '#raft';
import type { FrameNumber } from '#sim';

export const COMPARING_EN = {
  title: 'Branch comparison',
  shared: (step: FrameNumber) => `Both are identical up to step ${step}.`,
  moment: 'Time',
  after: (time: string) => `${time} after the fork`,
  step: (step: FrameNumber) => `step ${step}`,
  ended: 'end',
  ours: 'This run',
  theirs: 'The branch',
  leader: 'Leader',
  nobody: 'none',
  term: 'Highest term',
  commit: 'Committed up to',
  node: 'Node',
  log: 'Log',
  side: (role: string, term: Term, commit: Index) => `${role}, term\u00a0${term}, commit index\u00a0${commit}`,
  missing: 'does not exist',
  sameLog: 'same log',
  logsPart: (index: Index) => `differs from index ${index}:`,
  nothing: 'nothing',
  terms: (terms: readonly Term[]) => `${terms.length === 1 ? 'term' : 'terms'} ${terms.join(' ')}`,
  differs: 'differs',
  differsSign: '≠',
  same: 'same',
  sameSign: '=',
  count: (differing: number) =>
    differing === 0 ? 'No differences at this time.' : differing === 1 ? '1 row differs.' : `${differing} rows differ.`,
};
