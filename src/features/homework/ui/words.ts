import { useText } from '#ui/session-context.tsx';
import type { Language } from '#view/text';
import { HOMEWORK_WORDS, type HomeworkWords } from '../text/index.ts';

export function useLanguage(): Language {
  return useText().language as Language;
}

export function useHomeworkWords(): HomeworkWords {
  return HOMEWORK_WORDS[useLanguage()].homework;
}
