/** Experiments, which give the same numbers in every release. */
import { expect } from 'vitest';
import { EXPERIMENTS } from '#features/experiments/about.ts';
import { experimentAt } from '#features/experiments/core/address.ts';
import { SAVED_EXPERIMENT } from '#features/experiments/ui/saved.ts';
import { resultCsv } from '#features/experiments/view/report.ts';
import { restoreBackup, writeBackup } from '#page/work/backup.ts';
import { Drafts } from '#page/work/drafts.ts';
import { WorkStore } from '#page/work/store.ts';
import { fragmentParameters } from '#scenario';
import { experimentOf } from '#testkit/scenario/experiment/experiment';
import { golden, storedText, testFormats } from './released.testkit.ts';

const stored = (name) => storedText(`src/features/experiments/core/golden/${name}`);

/** Returns the header and the rows of seed 1. tests/command/experiment.test.ts plays all seeds. */
const firstSeedIn = (csv) => csv.split('\n').filter((row) => ['seed', '1'].includes(row.split(',')[1]));

testFormats([
  {
    format: 'experiment file',
    open: () => firstSeedIn(resultCsv(experimentOf(golden('experiment.raft'), 1).result)),
    means: firstSeedIn(stored('link-v1.csv')),
  },
  {
    format: 'experiment link, version 1',
    open: () => experimentAt(Object.fromEntries(fragmentParameters(stored('link-v1.txt')))).source,
    means: golden('experiment.raft'),
  },
  {
    format: 'stored experiment, version 1',
    async open() {
      const [store, kinds] = [new WorkStore(() => undefined), await EXPERIMENTS.work()];
      const backup = stored('saved-v1.json');
      restoreBackup(store, kinds, backup);
      expect(JSON.parse(writeBackup(store, kinds)).items).toEqual(JSON.parse(backup).items);
      return new Drafts(store, SAVED_EXPERIMENT).read('a').source;
    },
    means: 'scenario: Mine',
  },
]);
