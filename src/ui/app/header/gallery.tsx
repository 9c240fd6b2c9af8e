/** All scenarios in chapters, to be looked through or searched; and the way to a cluster of one's own. */

import { type KeyboardEvent, type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import { CHAPTERS } from '#scenario';
import { Button } from '../../controls/button.tsx';
import { Dialog } from '../../controls/dialog.tsx';
import { Icon } from '../../controls/icon.tsx';
import { MenuItem } from '../../controls/menu.tsx';
import type { Answer } from '../../course/search/answer-list.ts';
import { answerLabel } from '../../course/search/answers.ts';
import { openAnswer, openScenario } from '../../course/search/open-answer.ts';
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

export function Gallery({ onClose }: { readonly onClose: () => void }) {
  const session = useSession();
  const text = useText();
  const { library, newCluster, top } = text;
  const { gallery } = top;
  const [typed, setTyped] = useState('');
  const work = useWork();
  const field = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const { scenarios: found, others, isPartial } = useGalleryResults(typed);
  useEffect(() => {
    // On a phone the keyboard would cover the list.
    if (matchMedia('(pointer: fine)').matches) field.current?.focus();
    list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'center' });
  }, []);
  const open = ({ id }: Listed) => {
    onClose();
    void openScenario(session, id);
  };
  const press = (event: KeyboardEvent) => {
    const [first] = found;
    if (event.key === 'Enter' && typed !== '' && first !== undefined) open(first);
    else if (event.key === 'Enter' && others.length > 0) list.current?.querySelector('button')?.click();
    else if (event.key === 'ArrowDown') list.current?.querySelector('button')?.focus();
    else return;
    event.preventDefault();
  };
  const cards = (scenarios: readonly Listed[]) => (
    <div className={styles.cards}>
      {scenarios.map((scenario) => (
        <Card key={scenario.id} scenario={scenario} onOpen={open} />
      ))}
    </div>
  );
  return (
    <Dialog
      title={gallery.title}
      onClose={onClose}
      className={styles.gallery}
      tools={
        <div className={styles.own}>
          <OpenFileButton work={work} onOpened={onClose} />
          <Button title={newCluster.openMeans} onClick={() => openDialog('cluster')}>
            <Icon name="plus" size={16} />
            {newCluster.open}
          </Button>
          <Button
            onClick={() => {
              onClose();
              void openExampleLogs(session);
            }}
          >
            {LOGS_EDITOR_WORDS[text.language].logsEditor.name}
          </Button>
        </div>
      }
    >
      <OpenFileStatus work={work} />
      <input
        ref={field}
        className={styles.find}
        type="text"
        aria-label={gallery.find}
        placeholder={gallery.example}
        autoComplete="off"
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
        onKeyDown={press}
      />
      <OpenOne onClose={onClose} />
      <LastChangedRun onClose={onClose} />
      {typed.trim() === '' && <ChapterIndex list={list} />}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: arrows walk from card to card; each card is a button. */}
      <div ref={list} className={styles.list} onKeyDown={walk}>
        {typed.trim() === ''
          ? CHAPTERS.map((chapter) => (
              <section key={chapter} data-chapter={chapter} aria-label={library.chapters[chapter]}>
                <h3>{library.chapters[chapter]}</h3>
                {cards(found.filter((each) => each.chapter === chapter))}
              </section>
            ))
          : cards(found)}
        <p className={styles.count} role="status">
          {typed.trim() === '' ? '' : isPartial ? text.compare.partialMatch : gallery.count(found.length)}
        </p>
        <OtherAnswers answers={others} query={typed} onClose={onClose} />
      </div>
    </Dialog>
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
    <section aria-label={text.top.gallery.others}>
      <h3>{text.top.gallery.others}</h3>
      {answers.map((answer) => (
        <MenuItem
          key={`${answer.kind} ${answer.id}`}
          title={answerLabel(answer, query, text)}
          about={answer.about}
          onClick={() => open(answer)}
        />
      ))}
    </section>
  );
}

/** Links to the chapters of the list. */
function ChapterIndex({ list }: { readonly list: RefObject<HTMLDivElement | null> }) {
  const { library, views } = useText();
  const goTo = (chapter: string) => {
    const section = list.current?.querySelector(`[data-chapter="${chapter}"]`);
    section?.scrollIntoView({ block: 'start' });
    section?.querySelector('button')?.focus({ preventScroll: true });
  };
  return (
    <nav className={styles.chapters} aria-label={views.entries.chapters}>
      {CHAPTERS.map((chapter) => (
        <Button key={chapter} kind="plain" data-low="" onClick={() => goTo(chapter)}>
          {library.chapters[chapter]}
        </Button>
      ))}
    </nav>
  );
}

interface CardProps {
  readonly scenario: Listed;
  readonly onOpen: (scenario: Listed) => void;
}

function Card({ scenario, onOpen }: CardProps) {
  const { id, chapter, title, summary } = scenario;
  const isOpen = useSessionState((state) => state.name === id);
  return (
    <button type="button" className={styles.card} aria-current={isOpen ? 'true' : undefined} onClick={() => onOpen(scenario)}>
      <ScenarioPicture id={id} chapter={chapter} />
      <span className={styles.words}>
        <strong>{title}</strong> <span>{summary}</span>
      </span>
    </button>
  );
}

/** What is on the page behind the list, and the way to show it to a room. */
function OpenOne({ onClose }: { readonly onClose: () => void }) {
  const text = useText();
  const { gallery } = text.top;
  const { title, summary } = scenarioWords(
    text,
    useSessionState((state) => state.name),
  );
  return (
    <div className={styles.open}>
      <p>
        {gallery.open} <strong>{title}</strong> {summary !== '' && `· ${summary}`}
      </p>
      <Button
        onClick={() => {
          onClose();
          present();
        }}
      >
        {gallery.present}
      </Button>
    </div>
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
    <Button className={styles.lastChanged} onClick={open}>
      {gallery.lastChanged}
    </Button>
  );
}

/** Arrow keys go to the next card in that direction. */
function walk(event: KeyboardEvent<HTMLElement>): void {
  const cards = [...event.currentTarget.querySelectorAll('button')];
  const here = cards.indexOf(document.activeElement as HTMLButtonElement);
  const next = cards[nextCard(cards, here, event.key)];
  if (here < 0 || next === undefined) return;
  event.preventDefault();
  next.focus();
}

function nextCard(cards: readonly HTMLElement[], here: number, key: string): number {
  if (key === 'ArrowRight') return here + 1;
  if (key === 'ArrowLeft') return here - 1;
  const from = cards[here]?.getBoundingClientRect();
  const down = key === 'ArrowDown';
  if (from === undefined || (!down && key !== 'ArrowUp')) return -1;
  const boxes = cards.map((card) => card.getBoundingClientRect());
  const rows = boxes.map(({ top }) => top).filter((top) => (down ? top > from.top : top < from.top));
  const row = down ? Math.min(...rows) : Math.max(...rows);
  const inRow = boxes.flatMap(({ top, left }, i) => (top === row ? [{ i, off: Math.abs(left - from.left) }] : []));
  return inRow.sort((a, b) => a.off - b.off)[0]?.i ?? -1;
}
