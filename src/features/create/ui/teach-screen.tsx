/** Teach: the ways to begin, and the author's work in this browser. */

import { useState } from 'react';
import { navigate } from '#page/route.ts';
import { newWorkId } from '#page/work/store.ts';
import { printWithRecording } from '#scenario';
import { useWords } from '#ui/feature-text.ts';
import { Picker, SCENARIO_BYTES, withOneFile } from '#ui/kit/files.ts';
import { Page } from '#ui/kit/pages.ts';
import { useScenario, useScenes } from '#ui/kit/run.ts';
import { StoredWork } from '#ui/kit/stored-work.ts';
import { useSession } from '#ui/session-context.tsx';
import { CREATE_WORDS } from '../text/index.ts';
import styles from './create.module.css';
import { isLectureFile } from './lecture/lecture.ts';
import { openLectureFiles } from './lecture/open-lecture.ts';
import { startDraft } from './open-draft.ts';
import { challengeTemplate, lessonTemplate, logsTemplate } from './templates.ts';
import { UnitList } from './unit/unit-list.tsx';
import { WorkList } from './work-list.tsx';

/** More than the largest assignment or lecture. */
const ASSIGNMENT_BYTES = 4_194_304;

export function TeachScreen() {
  const session = useSession();
  const text = useWords(CREATE_WORDS);
  const { create: words } = text;
  const { title = words.templates.lesson } = useScenario();
  const { scenes, tells } = useScenes();
  const [problem, setProblem] = useState('');
  const fromRun = async () => {
    const bookmarks = scenes.filter(({ frame }) => frame <= tells);
    const versus = session.store.getState().versus ?? undefined;
    startDraft(await printWithRecording({ scenario: { ...session.portableScenario(), name: title }, versus, bookmarks }), false);
  };
  const openFile = (picked: File) =>
    withOneFile(text, picked, setProblem, async (file) => {
      const source = await file.readText(file.kind === 'json' ? ASSIGNMENT_BYTES : SCENARIO_BYTES);
      if (file.kind === 'json' && isLectureFile(source)) openLectureFiles([source]);
      else if (file.kind === 'json') navigate({ screen: 'assignment', parameters: { id: newWorkId() }, data: { source } });
      else startDraft(source);
    });
  return (
    <Page title={words.teach} lead={words.about}>
      <div className={styles.teach}>
        <WorkList />
        <UnitList />
        <h2>{words.drafts.startNew}</h2>
        <ul className={styles.cards}>
          <StartOption {...words.start.lesson} onClick={() => startDraft(lessonTemplate(words))} />
          <StartOption {...words.start.run} onClick={() => void fromRun()} />
          <StartOption {...words.start.logs} onClick={() => startDraft(logsTemplate(words))} />
          <StartOption {...words.start.challenge} onClick={() => startDraft(challengeTemplate(words))} />
          <StartOption {...words.start.copy} onClick={() => navigate({ screen: 'learn' })} />
          <StartOption {...words.start.lecture} onClick={() => navigate({ screen: 'lecture', parameters: { id: newWorkId() } })} />
          <StartOption {...words.start.assignment} onClick={() => navigate({ screen: 'assignment', parameters: { id: newWorkId() } })} />
          <StartOption {...words.start.grade} onClick={() => navigate({ screen: 'grade' })} />
        </ul>
        <div className={styles.row}>
          <Picker label={words.start.file} onPick={([file]) => openFile(file)} />
          <span className={styles.error} role="status">
            {problem}
          </span>
        </div>
        <StoredWork />
      </div>
    </Page>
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
