/** The way in: files that are dropped or chosen, or pasted text; then how far the reading is. */

import { type ClipboardEvent, type DragEvent, useState } from 'react';
import { InputError, type Source, sourcesOfDrop, sourcesOfFiles } from '#input';
import { TRACE_FORMAT } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { openFile, Picker, useWork } from '#ui/kit/files.ts';
import { KeptFilesNote } from '#ui/kit/recording.ts';
import { UpdateOffer } from '#ui/kit/screens.ts';
import { useSession } from '#ui/session-context.tsx';
import type { Problem } from '../core/index.ts';
import { type IncidentText, LOGS_WORDS } from '../text/index.ts';
import { refusalText, skippedText } from '../view/index.ts';
import { FormatField } from './format-field.tsx';
import { fail, openOtherLogs, readSources, useIncident } from './incident.ts';
import styles from './server-logs.module.css';
import { Accounts } from './tables.tsx';

/** Characters. */
const HEAD = 60;

function problemText(text: IncidentText, problem: Problem): string | undefined {
  const { serverLogs: words } = text;
  if (problem.code === 'unreadable') return skippedText(text, problem.cause);
  if (problem.code !== 'refused') return words.problem[problem.code]();
  const { report } = problem;
  const mayBeLab = report.groups.length === 0 && report.accounts.every(({ program }) => program === undefined);
  return words.sentences([refusalText(text, report) ?? '', ...(mayBeLab ? [words.format.hint] : [])]);
}

export function Intake() {
  const text = useWords(LOGS_WORDS);
  const { serverLogs: words } = text;
  const session = useSession();
  const { said, say, run } = useWork();
  const { progress, problem } = useIncident();
  const [isOver, setOver] = useState(false);
  if (progress !== undefined) {
    return (
      <div className={styles.reading}>
        <progress max={100} value={progress} aria-label={words.title} />
        <span role="status">{words.reading(progress)}</span>
        <Button onClick={openOtherLogs}>{words.cancel}</Button>
      </div>
    );
  }
  const open = (sources: readonly Source[]) =>
    run(async (stop) => {
      const [first, ...others] = sources;
      const file = first !== undefined && 'blob' in first && first.blob instanceof File ? first.blob : undefined;
      // A run of the simulator has all that its own trace tells, and more.
      const head = await file
        ?.slice(0, HEAD)
        .text()
        .catch(() => '');
      if (file === undefined || others.length > 0 || !head?.includes(TRACE_FORMAT)) return readSources(sources);
      await openFile(session, text, file, say, stop);
    });
  const over = (event: DragEvent) => {
    event.preventDefault();
    setOver(true);
  };
  const drop = (event: DragEvent) => {
    event.preventDefault();
    setOver(false);
    sourcesOfDrop(event.dataTransfer).then(open, (error) => {
      if (!(error instanceof InputError)) throw error;
      fail({ code: 'unreadable', cause: error.problem });
    });
  };
  const paste = (event: ClipboardEvent) => {
    const { files } = event.clipboardData;
    const pasted = event.clipboardData.getData('text');
    if (files.length === 0 && pasted.trim() === '') return;
    event.preventDefault();
    void open(sourcesOfFiles(files.length > 0 ? files : [new File([pasted], '')]));
  };
  return (
    <>
      <p>{words.about}</p>
      {problem !== undefined && (
        <p className={styles.problem} role="alert">
          {problemText(text, problem)} {problem.code === 'later-version' && <UpdateOffer />}
        </p>
      )}
      {problem?.code === 'refused' && problem.report.files[0] !== '' && <Accounts report={problem.report} />}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: files can be chosen by the button inside, too. */}
      <div className={styles.drop} data-over={isOver} onDragOver={over} onDragLeave={() => setOver(false)} onDrop={drop}>
        <strong>{words.drop}</strong>
        <Picker kind="strong" takes="files" label={words.choose} onPick={(files) => open(sourcesOfFiles(files))} />
        <Picker takes="folder" label={words.chooseFolder} onPick={(files) => open(sourcesOfFiles(files))} />
        <textarea rows={1} aria-label={words.paste} placeholder={words.paste} value="" onChange={() => undefined} onPaste={paste} />
      </div>
      {said !== undefined && (
        <p role="status" className={said.bad ? styles.problem : undefined}>
          {said.text}
          {said.offersUpdate && <UpdateOffer />}
        </p>
      )}
      <p className={styles.hint}>
        <strong>{words.privacy}</strong> {words.kinds}
      </p>
      <KeptFilesNote className={styles.hint} />
      <FormatField />
    </>
  );
}
