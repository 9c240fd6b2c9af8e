/** Explains the answer to a generated question. */
import { candidaciesOf, Explainer, fateOf, possibilityOf } from '#scenario';
import type { LogQuestion } from './log-question.ts';

export function reasonsOf(question: LogQuestion, language: 'en' | 'zh'): readonly string[] {
  const { logs } = question;
  const explainer = new Explainer(logs, language);
  switch (question.kind) {
    case 'electable':
      return candidaciesOf(logs).flatMap((candidacy) => (candidacy.down ? [] : [explainer.candidacy(candidacy)]));
    case 'entry':
      return [explainer.fate(fateOf(logs, question.node, question.index))];
    case 'possible': {
      const possibility = possibilityOf(logs);
      const history = possibility.verdict === 'possible' ? possibility.history : [];
      return [explainer.possibility(possibility), ...history.map((round) => explainer.round(round))];
    }
  }
}
