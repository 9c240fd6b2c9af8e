/** The link of this moment, copied as soon as it is known and whenever the way in which it opens is chosen anew. */

import { type ReactNode, useEffect, useState } from 'react';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { type CourseId, hasSpeakerNote, PRESETS } from '#scenario';
import { type Language, languageFor } from '#view/text';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useLanguageChoice } from '../../state/language/language.ts';
import { useMessageNaming } from '../../state/language/message-naming.ts';
import { useLayoutName } from '../../state/layout.ts';
import { useLesson } from '../../state/open-lesson.ts';
import { shownTab, tabTitle } from '../../tabs.ts';
import { copyText } from './copy.ts';
import { lessonAddress } from './lesson-address.ts';
import type { CopyOutcome } from './link-dialog.tsx';
import { momentAddress, previewPage } from './moment.ts';
import styles from './share.module.css';

export interface Moment {
  readonly link: string;
  /** The lesson or challenge that the link opens; null if it opens a run. */
  readonly lesson: CourseId | null;
  readonly said: CopyOutcome | null;
  readonly say: (said: CopyOutcome) => void;
  /** What goes with the run, to tick. */
  readonly options: ReactNode;
  /** The options that put the user's solution or notes into the link. They must stay in sight. */
  readonly privateOptions: ReactNode;
}

const NOTHING = { layout: false, tab: false, lang: false, names: false, notes: false, preview: false, lesson: true, attempt: true };
type Part = keyof typeof NOTHING;

/**
 * `draft` is the lesson that is open in Create. The link opens at `openingStep`, or else at the step that is shown.
 * The link of an embed has no panels, and is not copied.
 */
export function useMoment(draft: CourseId | null, isForEmbed: boolean, openingStep?: number): Moment {
  const session = useSession();
  const layout = useLayoutName();
  const lang = useLanguage();
  const names = useMessageNaming();
  const tab = shownTab();
  const { open } = useLesson();
  // A changed slide is shared as it is shown. The link to its lesson would not have the user's commands.
  const isChangedSlide = useSessionState(({ original }) => original !== null) && open?.kind !== 'challenges';
  const [chosen, setChosen] = useState({ ...NOTHING, lesson: !isChangedSlide });
  const offered = open ?? draft;
  const lesson = chosen.lesson ? offered : null;
  // In a preview or a homework, the commands are not meant for the readers of the link.
  const hasAttempt = open?.kind === 'challenges' && open.host === undefined;
  const withAttempt = hasAttempt && chosen.attempt;
  const published = studentAddress.use();
  const [link, setLink] = useState('');
  const [said, say] = useState<CopyOutcome | null>(null);
  const title = useSessionState((state) => state.title);
  const holdsRun = lesson === null || withAttempt;
  const step = useSessionState(({ cursor }) => (holdsRun ? `${cursor} ${session.frame(cursor).hash}` : ''));
  // biome-ignore lint/correctness/useExhaustiveDependencies: pending work may change the step after the dialog has opened.
  useEffect(() => {
    let wanted = true;
    const offer = async () => {
      const view = {
        ...(chosen.layout && !isForEmbed && { layout }),
        ...(chosen.tab && !isForEmbed && { tab }),
        ...(chosen.lang && { lang }),
        ...(chosen.names && { names }),
      };
      const preview = chosen.preview && !isForEmbed ? previewPage(session.scenario().name, lang) : '';
      const own =
        lesson !== null
          ? lessonAddress(session, lesson, view, withAttempt)
          : momentAddress(session, view, chosen.notes, preview, openingStep);
      const pending = own.then((address) => linkForStudents(address, published));
      const copying = isForEmbed ? undefined : copyText(pending);
      const address = await pending;
      if (wanted) setLink(address);
      const isCopied = await copying;
      if (wanted && isCopied !== undefined) say(isCopied ? 'copied' : 'by-hand');
    };
    void offer();
    return () => {
      wanted = false;
    };
  }, [session, chosen, layout, tab, lang, names, lesson, withAttempt, published, step, title, openingStep, isForEmbed]);
  const choose = (part: Part) => setChosen((now) => ({ ...now, [part]: !now[part] }));
  const props = { chosen, offered, hasAttempt, isForEmbed, onChoose: choose };
  return { link, lesson, said, say, options: <Options {...props} isPrivate={false} />, privateOptions: <Options {...props} isPrivate /> };
}

interface OptionsProps {
  readonly chosen: Readonly<Record<Part, boolean>>;
  /** The lesson that the link can open. */
  readonly offered: CourseId | null;
  readonly hasAttempt: boolean;
  readonly isForEmbed: boolean;
  readonly isPrivate: boolean;
  readonly onChoose: (part: Part) => void;
}

function Options({ chosen, offered, hasAttempt, isForEmbed, isPrivate, onChoose }: OptionsProps) {
  const text = useText();
  const { layout: words, share } = text;
  const layout = useLayoutName();
  const lang = useLanguage();
  const naming = useMessageNaming();
  const hasNotes = useSessionState((state) => state.bookmarks.some(hasSpeakerNote));
  const isPreset = useSessionState(({ name }) => PRESETS.some(({ id }) => id === name));
  const isRun = offered === null || !chosen.lesson;
  const isLinkOfRun = isRun && !isForEmbed;
  const labels: readonly (readonly [Part, string])[] = [
    ...(offered === null ? [] : ([['lesson', offered.kind === 'challenges' ? share.challenge.option : share.lesson.option]] as const)),
    ...(hasAttempt && !isRun ? ([['attempt', share.attempt]] as const) : []),
    ...(isLinkOfRun && layout !== 'learn' ? ([['layout', words.view.inLink[layout]]] as const) : []),
    ...(isLinkOfRun ? ([['tab', share.panel(tabTitle(text, shownTab()))]] as const) : []),
    ['lang', share.language(words.language.names[lang])],
    ['names', words.messageNames.command(words.messageNames.names[naming])],
    ...(hasNotes && isRun ? ([['notes', share.notes]] as const) : []),
    ...(isPreset && isLinkOfRun ? ([['preview', share.preview]] as const) : []),
  ];
  return labels
    .filter(([part]) => (part === 'attempt' || part === 'notes') === isPrivate)
    .map(([part, label]) => <Option key={part} label={label} on={chosen[part]} onChange={() => onChoose(part)} />);
}

/** In which these words are. */
function useLanguage(): Language {
  const choice = useLanguageChoice();
  return choice === 'system' ? languageFor(navigator.languages) : choice;
}

export function Option({
  label,
  on,
  onChange,
}: {
  readonly label: string;
  readonly on: boolean;
  readonly onChange: () => void;
}): ReactNode {
  return (
    <label className={styles.option}>
      <input type="checkbox" checked={on} onChange={onChange} />
      {label}
    </label>
  );
}
