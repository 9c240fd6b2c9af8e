/** The teacher's decisions in a stored grading. Each golden file is the local storage of a browser. */
import { chooseVersion, entryOf } from '#features/homework/core/index.ts';
import { outcomeOf } from '#features/homework/ui/outcome.ts';
import { StoredGradings } from '#features/homework/ui/stored-grading.ts';
import { sheetOf } from '#testkit/features/homework/core/homework';
import { FakeStorage } from '#testkit/page/storage';
import { openTab } from '#testkit/page/work/tab';
import { golden, testFormats } from './released.testkit.ts';

function openGrading(name) {
  const { store, homework } = openTab(new FakeStorage(JSON.parse(golden(name))));
  const gradings = new StoredGradings(store);
  const [fingerprint] = gradings.fingerprints();
  return { ...gradings.read(fingerprint), kept: homework.handedOut(fingerprint), drafts: homework.drafts() };
}

/** Returns the version that grades with the stored answer, and the one that would grade without it. */
function versionsIn(name) {
  const { kept, received, drafts, choices } = openGrading(name);
  const versionFor = (answer) => {
    const { chosen } = chooseVersion(kept, received, drafts, answer);
    if (chosen === undefined) return 'the teacher is asked';
    return {
      isInTeach: chosen.id !== undefined,
      title: chosen.assignment.title,
      key: chosen.assignment.items.map(({ outcome }) => outcome),
    };
  };
  return { stored: versionFor(choices.gradedWith), otherwise: versionFor(undefined) };
}

/** Returns the filled rows with the stored decisions, and without them. */
async function rowsIn(name) {
  const { kept, received, choices } = openGrading(name);
  const sheet = await sheetOf(kept);
  const entries = await Promise.all(received.map((each) => entryOf(sheet, each)));
  const rowsFor = (decisions) =>
    [...outcomeOf(sheet, received, entries, decisions).book.listed].map(([{ id }, { name, score }]) => `${id} ${name} ${score}`).sort();
  return { stored: rowsFor(choices), otherwise: rowsFor({}) };
}

testFormats([
  {
    format: 'stored grading, version 2, with the assignment in Teach that the teacher chose',
    open: () => versionsIn('grading-chosen-version-3.0.0.json'),
    means: {
      stored: { isInTeach: true, title: 'Week 3, corrected', key: ['harmless', 'harmless'] },
      otherwise: 'the teacher is asked',
    },
  },
  {
    format: 'stored grading, version 2, with a dropped file that grades in place of the assignment in Teach',
    open: () => versionsIn('grading-dropped-version-3.0.0.json'),
    means: {
      stored: { isInTeach: false, title: 'Week 3', key: ['harmless', 'harmless'] },
      otherwise: { isInTeach: true, title: 'Week 3', key: ['unsafe', 'harmless'] },
    },
  },
  {
    format: 'stored grading, version 2, with a row for each of two students who typed one id',
    open: () => rowsIn('grading-named-decisions-3.0.0.json'),
    means: { stored: ['1001 Ann Lee 2', '1002 Sunny 1', '1003 小明 0'], otherwise: ['1001 Ann Lee 2'] },
  },
  {
    format: 'stored grading, version 2, with a row for each of two files that have one id and name',
    open: () => rowsIn('grading-confirmed-files.json'),
    means: { stored: ['1001 Ann Lee 2', '1002 Sunny 1', '1003 Sunny 0'], otherwise: ['1001 Ann Lee 2'] },
  },
  {
    format: 'stored grading, version 2, in which a reworded question with a new key counts as the same',
    async open() {
      const { kept, received, choices } = openGrading('grading-same-question.json');
      const sheet = await sheetOf(kept);
      const entries = await Promise.all(received.map((each) => entryOf(sheet, each)));
      const scoresFor = (decisions) => outcomeOf(sheet, received, entries, decisions).book.results.map(({ score }) => score);
      return { stored: scoresFor(choices), otherwise: scoresFor({}) };
    },
    means: { stored: [1, 0], otherwise: [0, 0] },
  },
]);
