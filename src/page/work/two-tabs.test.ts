/**
 * A seeded model of two tabs that edit, reload, navigate and fail to write, and that learn of each other's writes late.
 *
 * Every edit appends a unique word to the text on screen. A text that was shown as saved is therefore still there if some stored text
 * starts with it. Only a user who deletes a text that is on screen releases it.
 */
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { FakeStorage } from '../storage.testkit.ts';
import { restoreBackup, writeBackup } from './backup.ts';
import { assignment, KINDS, openTab, resultOf, solutionOf } from './tab.testkit.ts';

const STUDENTS = ['ada', 'bo'].map(resultOf);

/** An assignment holds the text in an item, because a title is short. */
const withText = (text) => assignment('', [{ type: 'lesson', source: text }]);
const textOf = (draft) => draft.items[0]?.source ?? '';
/** Ids are random, so their order would make a seed irreproducible. */
const byText = (homework) => homework.drafts().toSorted(([, a], [, b]) => (textOf(a) < textOf(b) ? -1 : 1));

/** The texts that a user can open in a tab. */
function textsIn({ lessons, homework, programs }) {
  const assignments = homework.drafts().map(([, draft]) => draft);
  return [...lessons.list().map(({ source }) => source), ...assignments.map(textOf), ...Object.values(programs.read().sources)];
}

/** The texts that a tab shows without a warning. */
function savedTextsIn({ lessons, homework, programs }) {
  return [
    ...lessons.list().flatMap(({ id, source }) => (lessons.isSaved(id) ? [source] : [])),
    ...(homework.hasUnsaved()
      ? []
      : homework
          .drafts()
          .map(([, draft]) => draft)
          .map(textOf)),
    ...(programs.hasUnsaved() ? [] : Object.values(programs.read().sources)),
  ].filter((text) => text !== '');
}

/** Each answer as text, and the questions that have a solution. */
function answersIn(result) {
  if (result === undefined) return [];
  return [...Object.entries(result.answers).map((entry) => entry.join('=')), ...Object.keys(result.solutions)].map(
    (each) => `${result.student} ${each}`,
  );
}

const missingFrom = (texts, wanted) => [...wanted].filter((text) => !texts.some((each) => each.startsWith(text)));

class Model {
  storage = new FakeStorage();
  tabs = [openTab(this.storage), openTab(this.storage)];
  savedTexts = new Set();
  savedAnswers = new Set();
  deleted = [];
  words = 0;
  backup = undefined;

  constructor(seed) {
    const random = new Random(seed);
    this.below = (count) => random.below(count);
    this.pick = (list) => list[this.below(list.length)];
  }

  word() {
    return `w${this.words++};`;
  }

  /** A text that the user deletes may have started from texts that live on only in it. */
  release(text) {
    this.deleted.push(text);
    for (const saved of this.savedTexts) if (text.startsWith(saved)) this.savedTexts.delete(saved);
  }

  /** Each action takes the tab and its position. */
  actions = {
    startLesson: ({ lessons }) => lessons.list().length < 2 && lessons.start(this.word()),
    editLesson: ({ lessons }) => {
      const draft = this.pick(
        [...lessons.list()]
          .sort((a, b) => (a.source < b.source ? -1 : 1))
          .slice(0, 2)
          .concat(undefined),
      );
      if (draft !== undefined) lessons.write(draft.id, draft.source + this.word());
    },
    deleteLesson: ({ lessons }) => {
      const drafts = [...lessons.list()].sort((a, b) => (a.source < b.source ? -1 : 1));
      if (drafts.length < 2) return;
      const { id, source } = this.pick(drafts);
      this.release(source);
      lessons.remove(id);
    },
    editAssignment: ({ homework }) => homework.editDraft(withText(textOf(homework.draft()) + this.word())),
    newAssignment: ({ homework }) => homework.startDraft(withText(this.word())),
    editOtherAssignment: ({ homework }) => {
      const [id, draft] = this.pick([...byText(homework), []]);
      if (id !== undefined) homework.editDraft(withText(textOf(draft) + this.word()), id);
    },
    deleteAssignment: ({ homework }) => {
      const [key, draft] = this.pick([...byText(homework), []]);
      if (key === undefined) return;
      this.release(textOf(draft));
      homework.removeDraft(key);
    },
    editProgram: ({ programs }) => {
      const id = this.pick(['own', 'two-votes', 'copy-1-own']);
      programs.edit(id, (programs.read().sources[id] ?? '') + this.word());
    },
    selectProgram: ({ programs }) => programs.select('paper'),
    begin: ({ homework }) => homework.begin(this.pick(STUDENTS)),
    answer: ({ homework }) => homework.recordAnswer(this.pick(STUDENTS), `1.${this.below(8)}`, this.word()),
    solve: ({ homework }) => homework.recordSolution(this.pick(STUDENTS), `2.${this.below(3)}`, solutionOf(this.below(3))),
    handIn: ({ homework }) => {
      const handedIn = STUDENTS.flatMap((student) => answersIn(homework.latestResult(student)));
      expect(missingFrom(handedIn, this.savedAnswers), 'answers missing from a handed-in result').toEqual([]);
    },
    receiveEvents: ({ store }) => store.refresh(),
    // Navigation within the page keeps the store, and the screens read it again after every action.
    reloadOrNavigateAway: (_, position) => this.tabs.splice(position, 1, openTab(this.storage)),
    changeQuota: () => {
      this.storage.refuses = this.pick([
        () => false,
        () => false,
        () => true,
        (key) => !this.storage.items.has(key),
        () => this.below(2) === 0,
      ]);
    },
    download: (tab) => {
      this.backup = writeBackup(tab.store, KINDS);
      const fresh = openTab(new FakeStorage());
      expect(restoreBackup(fresh.store, KINDS, this.backup)).toMatchObject({ ok: true, hasUnsaved: false });
      expect(missingFrom(textsIn(fresh), [...this.savedTexts, ...textsIn(tab)]), 'texts missing from a backup').toEqual([]);
      const answers = STUDENTS.flatMap((student) => answersIn(fresh.homework.result(student)));
      expect(missingFrom(answers, this.savedAnswers), 'answers missing from a backup').toEqual([]);
    },
    restore: ({ store }) => this.backup && restoreBackup(store, KINDS, this.backup),
  };

  step() {
    const position = this.below(2);
    const [name, action] = this.pick(Object.entries(this.actions));
    action(this.tabs[position], position);
    const tab = this.tabs[position];
    // A tab may still show a text that the other tab has since deleted on purpose.
    for (const text of savedTextsIn(tab)) if (missingFrom(this.deleted, [text]).length > 0) this.savedTexts.add(text);
    const answers = tab.homework.hasUnsaved() ? [] : STUDENTS.flatMap((student) => answersIn(tab.homework.result(student)));
    for (const answer of answers) this.savedAnswers.add(answer);
    return `${position}:${name}`;
  }
}

test('whatever two tabs have shown as saved can be opened, and a handed-in result has every saved answer', () => {
  let copies = 0;
  for (let seed = 1; seed <= 60; seed++) {
    const model = new Model(seed);
    const steps = [];
    while (steps.length < 120) {
      steps.push(model.step());
      const reloaded = openTab(model.storage);
      const answers = STUDENTS.flatMap((student) => answersIn(reloaded.homework.result(student)));
      const lost = [...missingFrom(textsIn(reloaded), model.savedTexts), ...missingFrom(answers, model.savedAnswers)];
      if (lost.length > 0) expect.fail(`Seed ${seed} lost ${lost.join(', ')} after ${steps.join(' ')}`);
    }
    copies += Number(model.tabs.some(({ store }) => store.hasMadeCopy()));
  }
  expect(copies, 'runs that end after a conflict').toBeGreaterThan(3);
});
