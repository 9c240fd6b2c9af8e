/** The fields that choose a kind of generated question. */

import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { Field } from '#ui/kit/pages.ts';
import { QUESTION_KINDS, QUESTION_SIZES, type QuestionKind, type QuestionSpec } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';

export const FIRST_SPEC: QuestionSpec = { question: 'electable', nodes: 5 };

interface SpecFieldsProps {
  readonly spec: QuestionSpec;
  readonly onChange: (spec: QuestionSpec) => void;
}

export function SpecFields({ spec, onChange }: SpecFieldsProps): ReactNode {
  const words = useWords(HOMEWORK_WORDS).homework;
  return (
    <>
      <Field label={words.spec.question}>
        <select value={spec.question} onChange={({ target }) => onChange({ ...spec, question: target.value as QuestionKind })}>
          {QUESTION_KINDS.map((kind) => (
            <option key={kind} value={kind}>
              {words.kinds[kind]}
            </option>
          ))}
        </select>
      </Field>
      <Field label={words.spec.nodes}>
        <select value={spec.nodes} onChange={({ target }) => onChange({ ...spec, nodes: Number(target.value) as QuestionSpec['nodes'] })}>
          {QUESTION_SIZES.map((nodes) => (
            <option key={nodes}>{nodes}</option>
          ))}
        </select>
      </Field>
    </>
  );
}
