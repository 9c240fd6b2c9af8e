/** The picker that adds an item to the assignment, with its forms for a pasted lesson and for the lecturer's own changed rule. */

import { type ReactNode, useState } from 'react';
import { decisionWords, decodeLink, RULE_CHANGE_OUTCOMES, RULE_CHANGES, type RuleChangeOutcome, repairFragment } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { courseEntries, ItemPicker, type PickerEntry, useUnsavedInput } from '#ui/kit/editing.ts';
import { Alert, Field } from '#ui/kit/pages.ts';
import { useAuthoredWork } from '#ui/kit/stored-work.ts';
import { DECISION_SETS, HOMEWORK_LIMITS, QUESTION_KINDS } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { addItem, addLesson } from './opening.ts';
import { notify, useHomework } from './state.ts';

interface AddItemProps {
  readonly onClose: () => void;
}

export function AddItem({ onClose }: AddItemProps): ReactNode {
  const text = useWords(HOMEWORK_WORDS);
  const { compose, change, kinds, itemTypes } = text.homework;
  const entries: readonly PickerEntry[] = [
    ...useAuthoredWork().flatMap(({ id, title, detail, source }) =>
      source === undefined ? [] : { id, group: compose.drafts, title, about: detail, add: () => void addLesson(source) },
    ),
    { id: 'pasted', group: compose.drafts, title: compose.own, about: compose.ownHint, form: <PastedLesson onClose={onClose} /> },
    ...QUESTION_KINDS.map((question) => ({
      id: question,
      group: itemTypes.logs,
      title: kinds[question],
      about: compose.generated[question],
      add: () => addItem({ type: 'logs', question, nodes: 5, count: 2, ...(question === 'entry' && { generator: 2 }) }),
    })),
    ...DECISION_SETS.map((role) => ({
      id: role,
      group: itemTypes.decisions,
      title: decisionWords(text.language).titles[role],
      about: decisionWords(text.language).about[role],
      add: () => addItem({ type: 'decisions', role }),
    })),
    ...courseEntries(text, ['lessons', 'challenges'], (item) => void addLesson(item.text)),
    ...RULE_CHANGES.map(({ id, outcome, ...words }) => ({
      id,
      group: change.pick,
      title: words[text.language][0],
      about: words[text.language][1],
      add: () => addItem({ type: 'change', text: words.en[1], zh: words.zh[1], outcome, link: `?layout=lab&tab=own-raft&exercise=${id}` }),
    })),
    { id: 'own', group: change.pick, title: change.own, about: change.ownAbout, form: <OwnChange onClose={onClose} /> },
  ];
  return <ItemPicker title={compose.add} entries={entries} onClose={onClose} />;
}

/** Repeats the screen's error, which the dialog covers. */
function Refusal(): ReactNode {
  const words = useWords(HOMEWORK_WORDS).homework;
  const { notice, isError } = useHomework();
  return notice !== undefined && isError && <Alert>{notice(words)}</Alert>;
}

function PastedLesson({ onClose }: AddItemProps): ReactNode {
  const { compose: words } = useWords(HOMEWORK_WORDS).homework;
  const [pasted, setPasted] = useState('');
  return (
    <>
      <textarea rows={6} aria-label={words.own} value={pasted} onChange={({ target }) => setPasted(target.value)} />
      <Refusal />
      <Button kind="strong" disabled={pasted.trim() === ''} onClick={() => void addLesson(pasted).then((isAdded) => isAdded && onClose())}>
        {words.addOwn}
      </Button>
    </>
  );
}

function OwnChange({ onClose }: AddItemProps): ReactNode {
  const { change: words } = useWords(HOMEWORK_WORDS).homework;
  const [own, setOwn] = useState({ text: '', link: '', outcome: 'unsafe' as RuleChangeOutcome });
  useUnsavedInput(own.text !== '');
  const add = (): void => {
    const link = repairFragment(own.link.trim().replace(/^[^#]*/, ''));
    const decoded = decodeLink(link, () => undefined);
    if (!decoded.ok || decoded.value.scenario.cluster.code?.source === undefined) notify(({ change }) => change.badLink);
    else if (addItem({ type: 'change', text: own.text.trim(), outcome: own.outcome, link })) onClose();
  };
  return (
    <>
      <Field label={words.description}>
        <input value={own.text} maxLength={HOMEWORK_LIMITS.description} onChange={({ target }) => setOwn({ ...own, text: target.value })} />
      </Field>
      <Field label={words.link}>
        <input value={own.link} onChange={({ target }) => setOwn({ ...own, link: target.value })} />
      </Field>
      <Field label={words.outcome}>
        <select value={own.outcome} onChange={({ target }) => setOwn({ ...own, outcome: target.value as RuleChangeOutcome })}>
          {RULE_CHANGE_OUTCOMES.map((outcome) => (
            <option key={outcome} value={outcome}>
              {words.outcomes[outcome]}
            </option>
          ))}
        </select>
      </Field>
      <Refusal />
      <Button kind="strong" disabled={own.text.trim() === ''} onClick={add}>
        {words.add}
      </Button>
    </>
  );
}
