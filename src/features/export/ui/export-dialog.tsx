/** What goes out of the page as a file, and what comes back in. */

import { type ReactNode, useEffect, useState } from 'react';
import { isViewAvailable } from '#scenario';
import { lazy } from '#ui/controls/loading/lazy.ts';
import type { DialogProps } from '#ui/feature.ts';
import { useWords } from '#ui/feature-text.ts';
import { features } from '#ui/installed-features.ts';
import { DownloadHint } from '#ui/kit/files.ts';
import { SplitDialog } from '#ui/kit/pages.ts';
import { useSession, useSetup } from '#ui/session-context.tsx';
import { EXPORT_WORDS } from '#view/text';
import styles from './export.module.css';
import { FileSection } from './file-section.tsx';
import { PictureSection } from './picture-section.tsx';
import { TextSection } from './text-section.tsx';
import { TraceSection } from './trace-section.tsx';
import { VideoSection } from './video-section.tsx';

const OUTLINE = [
  ['show', ['picture', 'video']],
  ['reopen', ['file', 'trace']],
  ['tools', ['mermaid', 'shiviz', 'tables']],
] as const;

const FEATURE_JOBS = features().all.flatMap(({ id, exportJob }) => {
  const view = features().list.find((feature) => feature.id === id)?.view?.name;
  return exportJob ? [{ id, view, title: exportJob.title, Body: lazy(exportJob.load) }] : [];
});

/** `part` names the job to begin with. */
export function ExportDialog({ onClose, part }: DialogProps): ReactNode {
  const { exports: words, language } = useWords(EXPORT_WORDS);
  const session = useSession();
  const setup = useSetup();
  const featureJobs = FEATURE_JOBS.filter(({ view }) => view === undefined || isViewAvailable(view, setup));
  // The job of a view is for the tools of that kind of cluster.
  const featureItems = featureJobs.map(({ id, title, view }) => ({
    id,
    title: title[language],
    group: view === undefined ? 'show' : 'tools',
  }));
  const outline = OUTLINE.map(([group, jobs]) => ({
    title: words.groups[group],
    items: [...jobs.map((id) => ({ id, title: words.tabs[id] })), ...featureItems.filter((item) => item.group === group)],
  }));
  const [job, setJob] = useState(outline.flatMap(({ items }) => items).find(({ id }) => id === part)?.id ?? 'picture');
  // Once the file's editor has opened, it stays mounted, so that its edits survive a look at another job.
  const [hasEditor, setHasEditor] = useState(false);
  if (job === 'file' && !hasEditor) setHasEditor(true);
  // The preview must show the step that is saved.
  useEffect(() => session.pause(), [session]);
  return (
    <SplitDialog title={words.title} outline={outline} current={job} onChoose={setJob} onClose={onClose}>
      {job === 'picture' && <PictureSection />}
      {job === 'video' && <VideoSection />}
      {hasEditor && (
        <div className={styles.fileJob} hidden={job !== 'file'}>
          <FileSection />
        </div>
      )}
      {job === 'trace' && <TraceSection />}
      {(job === 'mermaid' || job === 'shiviz' || job === 'tables') && <TextSection format={job} />}
      {featureJobs.map(({ id, Body }) => id === job && <Body key={id} />)}
      <DownloadHint />
    </SplitDialog>
  );
}
