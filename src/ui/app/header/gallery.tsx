/** All scenarios in chapters, to be looked through or searched; and the way to a cluster of one's own. */

import { type ReactNode, useState } from 'react';
import { CHAPTERS } from '#scenario';
import { Button } from '../../controls/button.tsx';
import { Card, Cards } from '../../controls/screens/card.tsx';
import { Note, Row, Section } from '../../controls/screens/section.tsx';
import { ListDialog } from '../../controls/screens/split-dialog.tsx';
import type { Answer } from '../../course/search/answer-list.ts';
import { answerLabel } from '../../course/search/answers.ts';
import { openAnswer, openScenario } from '../../course/search/open-answer.ts';
import { useIndexedEntries } from '../../course/search/use-index.ts';
import { useWork } from '../../files/work.ts';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { openExampleLogs } from '../../stage/given/open-logs.ts';
import { LOGS_EDITOR_WORDS } from '../../stage/given/text/index.ts';
import { type Listed, scenarioWords } from '../../state/library.ts';
import { openDialog } from '../../state/page-dialogs.ts';
import { present } from '../../state/presenting.ts';
import styles from './gallery.module.css';
import { useGalleryResults } from './gallery-results.ts';
import { OpenFileButton, OpenFileStatus } from './open-file.tsx';
import { ScenarioPicture } from './scenario-picture.tsx';

const [FIRST_OF_ETCD, FIRST_OF_MORE] = [CHAPTERS.indexOf('library'), CHAPTERS.indexOf('large')];
const OUTLINE = [
  ['raft', CHAPTERS.slice(0, FIRST_OF_ETCD)],
  ['etcd', CHAPTERS.slice(FIRST_OF_ETCD, FIRST_OF_MORE)],
  ['more', CHAPTERS.slice(FIRST_OF_MORE)],
] as const;

export function Gallery({ onClose }: { readonly onClose: () => void }): ReactNode {
  const session = useSession();
  const text = useText();
  const { library, newCluster, top } = text;
  const { gallery } = top;
  const [query, setQuery] = useState('');
  const isSearching = query.trim() !== '';
  const work = useWork();
  const entries = useIndexedEntries();
  const { scenarios, others, isPartial } = useGalleryResults(query, entries);
  const openLogs = (): void => {
    onClose();
    void openExampleLogs(session);
  };
  return (
    <ListDialog
      title={gallery.title}
      onClose={onClose}
      field={{ 'aria-label': gallery.find, placeholder: gallery.example }}
      query={query}
      onQuery={setQuery}
      isReady={entries !== undefined}
      outline={OUTLINE.map(([group, ids]) => ({
        title: library.groups[group],
        items: ids.map((id) => ({ id, title: library.chapters[id] })),
      }))}
      tools={
        <>
          <Button title={newCluster.openMeans} onClick={() => openDialog('cluster')}>
            {newCluster.title}
          </Button>
          <Button onClick={openLogs}>{LOGS_EDITOR_WORDS[text.language].logsEditor.name}</Button>
          <OpenFileButton work={work} onOpened={onClose} />
        </>
      }
      footer={
        <>
          <OpenFileStatus work={work} />
          <OpenRun onClose={onClose} />
        </>
      }
    >
      {isSearching ? (
        <ScenarioCards scenarios={scenarios} onClose={onClose} />
      ) : (
        CHAPTERS.map((chapter) => (
          <Section key={chapter} title={library.chapters[chapter]} data-group={chapter}>
            <ScenarioCards scenarios={scenarios.filter((each) => each.chapter === chapter)} onClose={onClose} />
          </Section>
        ))
      )}
      <Note className={styles.count} role="status">
        {isSearching && (isPartial ? text.compare.partialMatch : gallery.count(scenarios.length))}
      </Note>
      <OtherAnswers answers={others} query={query} onClose={onClose} />
    </ListDialog>
  );
}

interface OtherAnswersProps {
  readonly answers: readonly Answer[];
  readonly query: string;
  readonly onClose: () => void;
}

/** The results that are not scenarios. */
function OtherAnswers({ answers, query, onClose }: OtherAnswersProps): ReactNode {
  const session = useSession();
  const text = useText();
  if (answers.length === 0) return null;
  const open = (answer: Answer): void => {
    onClose();
    void openAnswer(session, text, answer);
  };
  return (
    <Section title={text.top.gallery.others}>
      <Cards columns={2}>
        {answers.map((answer) => (
          <Card
            key={`${answer.kind} ${answer.id}`}
            title={answerLabel(answer, query, text)}
            text={answer.about}
            onOpen={() => open(answer)}
          />
        ))}
      </Cards>
    </Section>
  );
}

function ScenarioCards({ scenarios, onClose }: { readonly scenarios: readonly Listed[]; readonly onClose: () => void }): ReactNode {
  const session = useSession();
  const openId = useSessionState(({ name }) => name);
  const open = (id: string): void => {
    onClose();
    void openScenario(session, id);
  };
  return (
    <Cards columns={2} pictures="beside">
      {scenarios.map(({ id, chapter, title, summary }) => (
        <Card
          key={id}
          picture={<ScenarioPicture id={id} chapter={chapter} />}
          title={title}
          text={summary}
          isCurrent={id === openId}
          onOpen={() => open(id)}
        />
      ))}
    </Cards>
  );
}

/** What is on the page behind the list, and the way to show it to a room. */
function OpenRun({ onClose }: { readonly onClose: () => void }): ReactNode {
  const text = useText();
  const { gallery } = text.top;
  const name = useSessionState((state) => state.name);
  const show = (): void => {
    onClose();
    present();
  };
  return (
    <Row>
      <Row className={styles.open}>
        <Note>
          {gallery.open} <strong>{scenarioWords(text, name).title}</strong>
        </Note>
        <Button kind="link" onClick={show}>
          {gallery.present}
        </Button>
      </Row>
      <LastChangedRun onClose={onClose} />
    </Row>
  );
}

/** Leads back to the user's latest work in this tab, which neither Undo nor the browser's history may have any more. */
function LastChangedRun({ onClose }: { readonly onClose: () => void }): ReactNode {
  const session = useSession();
  const { gallery } = useText().top;
  const [address] = useState(() => session.lastChangedRun());
  if (address === undefined) return null;
  const open = (): void => {
    onClose();
    void session.openLink(address);
  };
  return (
    <Button kind="link" onClick={open}>
      {gallery.lastChanged}
    </Button>
  );
}
