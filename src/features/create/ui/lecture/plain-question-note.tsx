/** Tells the author that the lecture asks another question than the one in the form, and what changing it would do. */
import { type ReactNode, useState } from 'react';
import { useRoute } from '#page/route.ts';
import { useWords } from '#ui/feature-text.ts';
import { Note } from '#ui/kit/pages.ts';
import { plainTextFor } from '#ui/kit/unit.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import { editedPart } from './edited-part.ts';
import { questionEditions } from './question-edition.ts';

export function PlainQuestionNote({ question }: { readonly question: string }): ReactNode {
  const { create, language } = useWords(CREATE_WORDS);
  // The note stays while the author types.
  const [original] = useState(question);
  const edited = editedPart(useRoute().parameters);
  const edition = edited && questionEditions(edited.lecture)[edited.index];
  const plain = edition && plainTextFor(original, language, edition);
  return plain && <Note>{create.lecture.plainQuestion(plain)}</Note>;
}
