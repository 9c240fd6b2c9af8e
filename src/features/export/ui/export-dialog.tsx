/** What goes out of the page as a file, and what comes back in. */

import { type ReactNode, useEffect, useState } from 'react';
import type { DialogProps } from '#ui/feature.ts';
import { DownloadHint } from '#ui/kit/files.ts';
import { SplitDialog } from '#ui/kit/pages.ts';
import { useSession, useText } from '#ui/session-context.tsx';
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
const JOBS = OUTLINE.flatMap(([, jobs]) => jobs);

/** `part` names the job to begin with. */
export function ExportDialog({ onClose, part }: DialogProps): ReactNode {
  const { exports: words } = useText();
  const session = useSession();
  const [job, setJob] = useState(JOBS.find((each) => each === part) ?? 'picture');
  // Once the file's editor has opened, it stays mounted, so that its edits survive a look at another job.
  const [hasEditor, setHasEditor] = useState(false);
  if (job === 'file' && !hasEditor) setHasEditor(true);
  // The preview must show the step that is saved.
  useEffect(() => session.pause(), [session]);
  const outline = OUTLINE.map(([group, jobs]) => ({
    title: words.groups[group],
    items: jobs.map((id) => ({ id, title: words.tabs[id] })),
  }));
  return (
    <SplitDialog title={words.title} outline={outline} current={job} onChoose={setJob} onClose={onClose}>
      {job === 'picture' && <PictureSection />}
      {job === 'video' && <VideoSection />}
      {hasEditor && (
        <div hidden={job !== 'file'}>
          <FileSection />
        </div>
      )}
      {job === 'trace' && <TraceSection />}
      {(job === 'mermaid' || job === 'shiviz' || job === 'tables') && <TextSection format={job} />}
      <DownloadHint />
    </SplitDialog>
  );
}
