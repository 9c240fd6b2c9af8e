/** The page on which the user opens the files of a real etcd, or an example. */
import type { ReactNode } from 'react';
import { sourcesOfDrop, sourcesOfFiles } from '#input';
import { FILES_PARAMETER } from '#page/kept-files.ts';
import { Button } from '#ui/controls/button.tsx';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Picker } from '#ui/kit/files.ts';
import { Alert, Card, Cards, Crumbs, DropZone, Page, Section } from '#ui/kit/pages.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { EXAMPLE_ID, leaveLog, openLog, useOpenedLog } from './opened-log.ts';
import { problemOf } from './reading.ts';
import { useProblemText } from './use-problem-text.ts';

export function FilesIntake(): ReactNode {
  const { realLog, storeFiles } = useWords(ETCD_WORDS);
  const { page: words } = realLog;
  const { done, problem } = useOpenedLog();
  const problemText = useProblemText();
  const pick = (files: readonly File[]): Promise<void> => openLog(sourcesOfFiles(files));
  const drop = (dropped: DataTransfer): void => {
    sourcesOfDrop(dropped).then(openLog, (error: unknown) => useOpenedLog.setState({ problem: problemOf(error) }));
  };
  return (
    <Page title={words.title} lead={words.about}>
      {problem !== undefined && <Alert>{typeof problem === 'string' ? words.missing[problem] : problemText(problem)}</Alert>}
      <DropZone
        title={words.drop}
        text={words.kinds}
        onDrop={drop}
        note={
          <>
            <strong>{words.privacy}</strong> {words.noCopy}
          </>
        }
        links={
          <ManualLink page="etcd" section="opening-the-files-of-a-real-etcd">
            {words.limits}
          </ManualLink>
        }
      >
        {done === undefined ? (
          <>
            <Picker kind="strong" takes="files" label={realLog.choose} onPick={pick} />
            <Picker takes="folder" label={realLog.chooseFolder} onPick={pick} />
          </>
        ) : (
          <>
            <Button onClick={leaveLog}>{storeFiles.cancel}</Button>
            <progress value={done.fraction} aria-label={storeFiles.stage[done.stage]} />
          </>
        )}
        <span role="status">{done && storeFiles.stage[done.stage]}</span>
      </DropZone>
      <Section title={words.examples} note={words.aboutExamples}>
        <Cards columns={2}>
          <Card {...words.example} to={{ screen: 'etcd-files', parameters: { [FILES_PARAMETER]: EXAMPLE_ID } }} />
        </Cards>
      </Section>
    </Page>
  );
}

/** The way from opened files back to that page. */
export function FilesCrumbs(): ReactNode {
  const { page: words } = useWords(ETCD_WORDS).realLog;
  const isExample = useOpenedLog(({ filesId }) => filesId === EXAMPLE_ID);
  return (
    <Crumbs parents={[{ title: words.title, to: { screen: 'etcd-files' }, onOpen: leaveLog }]}>
      {isExample ? words.namedExample(words.example.title) : words.opened}
    </Crumbs>
  );
}
