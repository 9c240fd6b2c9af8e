/** Explains the answer to a generated question with the analyses of given logs. */
import { candidaciesOf, Explainer, fateOf, possibilityOf } from '#scenario';
import type { LogQuestion } from './log-question.ts';

export function reasonsOf(question: Exclude<LogQuestion, { kind: 'repair' }>, language: 'en' | 'zh'): readonly string[] {
  const { logs } = question;
  const explainer = new Explainer(logs, language);
  if (question.kind === 'entry') return [explainer.fate(fateOf(logs, question.node, question.index))];
  if (question.kind === 'electable')
    return candidaciesOf(logs).flatMap((candidacy) => (candidacy.down ? [] : [explainer.candidacy(candidacy)]));
  const possibility = possibilityOf(logs);
  const history = possibility.verdict === 'possible' ? possibility.history : [];
  return [explainer.possibility(possibility), ...history.map((round) => explainer.round(round))];
}
