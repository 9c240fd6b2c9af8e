/** Judges a run that the user steps through, as far as its frames exist. */
import type { Verdict } from '#node';
import type { Frame } from '#sim';
import { Referee } from './referee.ts';

interface Judgement {
  readonly referee: Referee;
  /** The last frame that was judged. */
  last: Frame;
  verdict: Verdict | undefined;
}

/** Continues `known` if the run still has its frames. Persistence is not checked, because the first stages do not need it. */
export function judgeRun(known: Judgement | undefined, frameAt: (number: number) => Frame, head: number): Judgement {
  const continues = known !== undefined && known.last.number <= head && frameAt(known.last.number) === known.last;
  const judgement = continues ? known : { referee: new Referee(false), last: frameAt(0), verdict: undefined };
  // While another run opens, `head` may lie beyond its frames.
  const end = frameAt(head).number;
  while (judgement.verdict === undefined && judgement.last.number < end) {
    const frame = frameAt(judgement.last.number + 1);
    const [ruling] = judgement.referee.judge(frame);
    judgement.last = frame;
    if (ruling !== undefined) judgement.verdict = { ...ruling, stage: 0 };
    else if (frame.handled?.at(-1)?.problem !== undefined && frame.event.type !== 'origin') {
      judgement.verdict = {
        stage: 0,
        rule: 'program-failed',
        frame: frame.number,
        node: frame.event.node,
        field: '',
        found: '',
        expected: '',
      };
    }
  }
  return judgement;
}
