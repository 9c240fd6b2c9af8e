/** The lecturer's assignment: its title, its items, and the way to add more. */

import { type ReactNode, useState } from 'react';
import { useRoute } from '#page/route.ts';
import { titleOf } from '#page/work/drafts.ts';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { NumberInput } from '#ui/controls/number-input.tsx';
import { useWords } from '#ui/feature-text.ts';
import { moveItem, UndoButtons, undoActions, useUndoKeys } from '#ui/kit/editing.ts';
import { Box, Field, Note, Row, Section } from '#ui/kit/pages.ts';
import { COPY_WORDS, StoredWork, useEditedLessons } from '#ui/kit/stored-work.ts';
import {
  type Assignment,
  fingerprintOf,
  HOMEWORK_LIMITS,
  type Item,
  pointsOf,
  QUESTION_SIZES,
  type Section as SheetSection,
} from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { sectionTitle } from '../view/index.ts';
import { AddItem } from './add-item.tsx';
import styles from './homework.module.css';
import { copiesIn } from './lesson-items.ts';
import { addItem, addLesson } from './opening.ts';
import { draftId } from './route.ts';
import { assignmentHistory, setDraft, useStoredHomework } from './state.ts';
import { homework } from './stored-homework.ts';
import { useWorksheet } from './use-worksheet.ts';

const COUNTS = Array.from({ length: HOMEWORK_LIMITS.count }, (_, i) => i + 1);

export function Compose(): ReactNode {
  const { compose: words, points } = useWords(HOMEWORK_WORDS).homework;
  const id = draftId(useRoute());
  const draft = useStoredHomework().draft(id);
  const sheet = useWorksheet(draft);
  const [isAdding, setAdding] = useState(false);
  const history = undoActions(assignmentHistory(id), (text) => homework.editDraft(JSON.parse(text), id));
  useUndoKeys(history);
  const edited = useEditedLessons(copiesIn(draft));
  const isEmpty = draft.items.length === 0;
  return (
    <>
      <Details draft={draft} />
      <Section
        title={words.items}
        className={styles.section}
        note={isEmpty ? words.empty : sheet && points(pointsOf(sheet.tasks))}
        actions={<UndoButtons history={history} />}
      >
        {homework.handedOut(fingerprintOf(draft)) !== undefined && <Note>{words.handedOut}</Note>}
        <ol className={styles.items}>
          {draft.items.map((_, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: items have no identity but their position.
            <ItemRow key={at} draft={draft} at={at} section={sheet?.sections[at]} edited={edited[at]?.source} />
          ))}
        </ol>
        <Row>
          <Button kind={isEmpty ? 'strong' : 'quiet'} onClick={() => setAdding(true)}>
            <Icon name="plus" size={14} />
            {words.add}
          </Button>
          {!isEmpty && <Note>{words.pointsAbout(HOMEWORK_LIMITS.points)}</Note>}
        </Row>
      </Section>
      {isAdding && <AddItem onClose={() => setAdding(false)} />}
      <StoredWork />
    </>
  );
}

/** The fields that students read and grading ignores. */
function Details({ draft }: { readonly draft: Assignment }): ReactNode {
  const { compose: words } = useWords(HOMEWORK_WORDS).homework;
  const { title, instructions = '', due = '' } = draft;
  return (
    <Box className={styles.stack}>
      <Row className={styles.fields}>
        <Field className={styles.grow} label={words.name}>
          <input
            value={title}
            maxLength={HOMEWORK_LIMITS.text}
            onChange={({ target }) => setDraft({ ...draft, title: target.value }, 'title')}
          />
        </Field>
        <Field label={words.due}>
          <input
            type="date"
            max="9999-12-31"
            value={due}
            onChange={({ target }) => setDraft({ ...draft, due: target.value || undefined }, 'due')}
          />
        </Field>
      </Row>
      <Row className={styles.fields}>
        <Field className={styles.grow} label={words.instructions(HOMEWORK_LIMITS.instructions)}>
          <textarea
            rows={2}
            value={instructions}
            maxLength={HOMEWORK_LIMITS.instructions}
            onChange={({ target }) => setDraft({ ...draft, instructions: target.value || undefined }, 'instructions')}
          />
        </Field>
      </Row>
    </Box>
  );
}

interface ItemRowProps {
  readonly draft: Assignment;
  readonly at: number;
  /** Undefined while the lessons are being played. */
  readonly section: SheetSection | undefined;
  /** The text of the item's lesson, if the copy is outdated. */
  readonly edited: string | undefined;
}

function ItemRow({ draft, at, section, edited }: ItemRowProps): ReactNode {
  const { copies } = useWords(COPY_WORDS);
  const words = useWords(HOMEWORK_WORDS).homework;
  const item = draft.items[at] as Item;
  const others = draft.items.toSpliced(at, 1);
  const moveTo = (to: number): void => setDraft({ ...draft, items: others.toSpliced(to, 0, item) });
  const type = section?.tasks[0]?.type === 'challenge' ? 'challenge' : section?.item.type;
  return (
    <li data-number-alerts>
      <div className={styles.grow}>
        <strong>
          {at + 1}. {section?.tasks[0]?.type === 'change' ? section.tasks[0].text : section && sectionTitle(words, section)}
        </strong>
        <small>{section && type ? `${words.itemTypes[type]} · ${words.points(pointsOf(section.tasks))}` : words.loading}</small>
        {edited !== undefined && <p>{copies.differs(titleOf(edited))}</p>}
        {item.type === 'logs' && (
          <div className={styles.generated}>
            <GeneratedFields item={item} at={at} />
          </div>
        )}
      </div>
      {edited !== undefined && <Button onClick={() => void addLesson(edited, at)}>{copies.update}</Button>}
      <label className={styles.points}>
        {words.compose.points}
        <NumberInput
          name={words.compose.points}
          range={{ least: 1, most: HOMEWORK_LIMITS.points }}
          value={item.points}
          placeholder={`${section?.tasks.length ?? ''}`}
          disabled={section?.tasks.length === 0}
          onChange={(points) => addItem({ ...item, points }, at)}
          onClear={() => addItem({ ...item, points: undefined }, at)}
        />
      </label>
      <Button
        kind="icon"
        label={words.compose.up}
        disabled={at === 0}
        data-move="up"
        onClick={({ currentTarget }) => void moveItem(currentTarget, () => moveTo(at - 1))}
      >
        <Icon path="M10 16V4M5 9l5-5 5 5" />
      </Button>
      <Button
        kind="icon"
        label={words.compose.down}
        disabled={at === others.length}
        data-move="down"
        onClick={({ currentTarget }) => void moveItem(currentTarget, () => moveTo(at + 1))}
      >
        <Icon path="M10 4v12M5 11l5 5 5-5" />
      </Button>
      <Button kind="icon" label={words.compose.remove} onClick={() => setDraft({ ...draft, items: others })}>
        <Icon name="close" />
      </Button>
    </li>
  );
}

function GeneratedFields({ item, at }: { readonly item: Extract<Item, { type: 'logs' }>; readonly at: number }): ReactNode {
  const { spec: labels } = useWords(HOMEWORK_WORDS).homework;
  return (['nodes', 'count'] as const).map((field) => (
    <label key={field}>
      {labels[field]}{' '}
      <select value={item[field]} onChange={({ target }) => addItem({ ...item, [field]: Number(target.value) }, at)}>
        {(field === 'nodes' ? QUESTION_SIZES : COUNTS).map((each) => (
          <option key={each}>{each}</option>
        ))}
      </select>
    </label>
  ));
}
