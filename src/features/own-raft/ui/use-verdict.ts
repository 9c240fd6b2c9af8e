/** The verdict on the open run: the one that its link carries, or else the first failure in a run of the user's code. */
import { alongRun } from '#ui/along-run.ts';
import { useSetup } from '#ui/session-context.tsx';
import { judgeRun } from '../core/referee/judge-run.ts';
import type { Verdict } from '../view/verdict-text.ts';

const useJudgement = alongRun(judgeRun);

export function useVerdict(): Verdict | undefined {
  const { algorithm, code } = useSetup();
  const found = useJudgement(({ verdict }) => verdict);
  return code?.verdict ?? (algorithm === 'own' ? found : undefined);
}
