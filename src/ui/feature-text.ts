/** The page's words with those of a feature beside them, in the reader's language. */
import { useMemo } from 'react';
import type { Catalogue, Language } from '#view/text';
import { useText } from './session-context.tsx';

export function useWords<Own extends object>(own: Readonly<Record<Language, Own>>): Catalogue & Own {
  const text = useText();
  return useMemo(() => ({ ...text, ...own[text.language] }), [text, own]);
}
