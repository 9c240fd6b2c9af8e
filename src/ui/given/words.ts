/** The editor's texts in the reader's language. */
import { useFirstPageText } from '../session-context.tsx';
import { LOGS_EDITOR_EN } from './text-en.ts';
import { LOGS_EDITOR_ZH } from './text-zh.ts';

export type EditorWords = typeof LOGS_EDITOR_EN & { readonly language: 'en' | 'zh' };

const WORDS = { en: { ...LOGS_EDITOR_EN, language: 'en' }, zh: { ...LOGS_EDITOR_ZH, language: 'zh' } } as const;

export const editorWords = (language: string): EditorWords => (language === 'zh' ? WORDS.zh : WORDS.en);

export const useEditorWords = (): EditorWords => editorWords(useFirstPageText().language);
