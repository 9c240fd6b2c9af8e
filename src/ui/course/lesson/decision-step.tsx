/** Connects a decision to its lesson: the first try counts, and the harm of a mistake opens with a way back. */
import type { ReactNode } from 'react';
import { goBack, isEmbedded } from '#page/address.ts';
import { type Choice, decisionWords, type Question, questionsOf } from '#scenario';
import { Button } from '../../controls/button.tsx';
import { useText } from '../../session-context.tsx';
import { type OpenLesson, openLesson } from '../../state/open-lesson.ts';
import { DecisionQuestion } from '../decision/question.tsx';
import type { OpenRun } from './course-run.ts';
import { keepMistake } from './progress/first-mistakes.ts';
import { answerKept, keepFirstTry, kindToMaster, reach } from './progress/progress.ts';

interface DecisionStepProps {
  readonly run: OpenRun;
  readonly step: number;
  readonly question: Question;
  readonly onGoOn: (guess?: Choice) => void;
}

export function DecisionStep({ run, step, question, onGoOn }: DecisionStepProps): ReactNode {
  const words = decisionWords(useText().language);
  const { decision, text, choices } = question;
  const all = questionsOf(run);
  return (
    decision && (
      <DecisionQuestion
        key={step}
        decision={decision}
        question={text}
        place={run.of.kind === 'decide' ? words.place(all.indexOf(question) + 1, all.length) : ''}
        onTry={(wrong) => {
          const isRight = wrong.length === 0;
          const kind = kindToMaster(decision);
          const isFirstOfKind = all.find((each) => each.decision && kindToMaster(each.decision) === kind) === question;
          if (answerKept(run.of, step) === undefined) keepMistake(run.of, step, wrong);
          keepFirstTry(run.of, step, isRight, isRight && isFirstOfKind ? kind : undefined);
          if (isRight) onGoOn(choices.find((choice) => choice.isRight));
        }}
        onContinue={() => onGoOn()}
        onHarm={(id) => {
          reach(run.of, step, false);
          openLesson({ kind: 'harm', id, returnsTo: run.of });
        }}
      />
    )
  );
}

/** An embed has no history of its own, so there the lesson is opened again. */
export function BackToQuestion({ of: { returnsTo }, isMain }: { readonly of: OpenLesson; readonly isMain: boolean }): ReactNode {
  const words = decisionWords(useText().language);
  return (
    returnsTo && (
      <Button kind={isMain ? 'strong' : 'quiet'} onClick={() => (isEmbedded() ? openLesson(returnsTo) : goBack())}>
        {words.backToQuestion}
      </Button>
    )
  );
}
