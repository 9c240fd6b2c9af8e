/** Teach: the ways to begin, and the drafts in this browser. */

import { useState } from 'react';
import { navigate } from '#page/route.ts';
import { useWorkStore } from '#page/work/store.ts';
import { printScenarioFile } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { SCENARIO_BYTES } from '#ui/files/open-run.ts';
import { Picker } from '#ui/files/picker.tsx';
import { withOneFile } from '#ui/files/read-file.ts';
import { StoredWork } from '#ui/files/stored-work.tsx';
import { ScreenPage } from '#ui/screens/screen-page.tsx';
import { useSession } from '#ui/session-context.tsx';
import { useScenes } from '#ui/state/scene.ts';
import { useScenario } from '#ui/state/use-scenario.ts';
import { CREATE_WORDS } from '../text/index.ts';
import styles from './create.module.css';
import { ICONS } from './icons.ts';
import type { Draft } from './lesson-drafts.ts';
import { drafts, openDraft, startDraft } from './open-draft.ts';
import { challengeTemplate, lessonTemplate, logsTemplate } from './templates.ts';

export function TeachScreen() {
  const session = useSession();
  const text = useWords(CREATE_WORDS);
  const { create: words } = text;
  const { title = words.templates.lesson } = useScenario();
  const { scenes, tells } = useScenes();
  const [problem, setProblem] = useState('');
  const fromRun = () => {
    const bookmarks = scenes.filter(({ frame }) => frame <= tells);
    startDraft(printScenarioFile({ scenario: { ...session.scenario(), name: title }, bookmarks }), false);
  };
  const openFile = (picked: File) => withOneFile(text, picked, setProblem, async (file) => startDraft(await file.readText(SCENARIO_BYTES)));
  return (
    <ScreenPage label={words.teach}>
      <div className={styles.teach}>
        <p className={styles.muted}>{words.about}</p>
        <ul className={styles.cards}>
          <StartOption {...words.start.lesson} onClick={() => startDraft(lessonTemplate(words))} />
          <StartOption {...words.start.run} onClick={fromRun} />
          <StartOption {...words.start.logs} onClick={() => startDraft(logsTemplate(words))} />
          <StartOption {...words.start.challenge} onClick={() => startDraft(challengeTemplate(words))} />
          <StartOption {...words.start.copy} onClick={() => navigate({ screen: 'learn' })} />
          <StartOption {...words.start.assignment} onClick={() => navigate({ screen: 'assignment' })} />
        </ul>
        <div className={styles.row}>
          <Picker label={words.start.file} onPick={openFile} />
          <span className={styles.error} role="status">
            {problem}
          </span>
        </div>
        <DraftList />
        <StoredWork />
      </div>
    </ScreenPage>
  );
}

interface StartOptionProps {
  readonly title: string;
  readonly about: string;
  readonly onClick: () => void;
}

function StartOption({ title, about, onClick }: StartOptionProps) {
  return (
    <li className={styles.offer}>
      <button type="button" onClick={onClick}>
        <strong>{title}</strong>
        <small>{about}</small>
      </button>
    </li>
  );
}

/** Reads the title without the parser, because a draft may have errors. */
function titleOf({ source }: Draft): string {
  const [, title = ''] = /^\s*title: *(.*)/im.exec(source) ?? /^\s*scenario: *(.*)/im.exec(source) ?? [];
  return title.replace(/^"(.*)"$/, '$1').replaceAll('\\"', '"');
}

function DraftList() {
  const { create, language, screen } = useWords(CREATE_WORDS);
  const { drafts: words } = create;
  useWorkStore();
  const list = drafts.list();
  const [confirming, setConfirming] = useState<string>();
  if (list.length === 0) return null;
  return (
    <>
      <h2>{words.title}</h2>
      <ul className={styles.cards} aria-label={words.title}>
        {list.map((draft) => (
          <li key={draft.id} className={styles.offer}>
            <button type="button" onClick={() => openDraft(draft.id)}>
              <strong>{titleOf(draft) || screen.untitled}</strong>
              <small>
                {drafts.isSaved(draft.id)
                  ? new Date(draft.savedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' })
                  : words.unsaved}
                {draft.isCopy && ` · ${words.copy}`}
              </small>
            </button>
            {confirming === draft.id ? (
              <Button autoFocus onClick={() => drafts.remove(draft.id)} onBlur={() => setConfirming(undefined)}>
                {words.confirm}
              </Button>
            ) : (
              <Button kind="icon" label={words.remove(titleOf(draft))} onClick={() => setConfirming(draft.id)}>
                <Icon path={ICONS.remove} size={16} />
              </Button>
            )}
          </li>
        ))}
      </ul>
    </>
  );
}
