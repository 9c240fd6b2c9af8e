/** Work with an etcd cluster that release 1.10.0 stored without `faithful`, `preVote` or `checkQuorum`. It keeps its run and its score. */
import { readLectureFile, sourceOf } from '#features/create/ui/lecture/lecture.ts';
import { resultCsv } from '#features/experiments/view/report.ts';
import {
  attemptOf,
  COURSE,
  decodeLink,
  fromCompact,
  judgeSolution,
  presetScenario,
  readExperiment,
  runLesson,
  runScenario,
  runTrials,
  TrialStore,
} from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { documentsIn, grade } from './homework.testkit.ts';
import { golden, testFormats } from './released.testkit.ts';

testFormats([
  {
    format: 'an etcd link that stops its leader',
    open() {
      const { scenario, step } = decodeLink(golden('etcd-link-1.10.0.txt').trim(), presetScenario).value;
      const { number, hash } = runScenario(scenario, step, WITH_PROGRAMS).last;
      return { number, hash };
    },
    means: { number: 229, hash: 271_622_713_665_940 },
  },
  {
    format: 'an assignment with challenge 18, and its result',
    open: () => grade('assignment-etcd-1.10.0', 'result-etcd-1.10.0'),
    means: { hasSameFingerprint: true, questions: 1, score: 1 },
  },
  {
    format: 'an attempt at the built-in challenge 18',
    open() {
      const [{ frame, scenario }] = Object.values(documentsIn('result-etcd-1.10.0.json')[0].solutions);
      const { run } = runLesson(COURSE.find(({ id }) => id === '18-a-deleted-prefix').text, 'en', WITH_PROGRAMS);
      const attempt = fromCompact(scenario).value;
      return { hasCommands: attemptOf(run, attempt).length > 0, verdict: judgeSolution(run, attempt, frame, WITH_PROGRAMS) };
    },
    means: { hasCommands: true, verdict: { type: 'solved', commands: 3, frame: 308 } },
  },
  {
    format: 'an etcd experiment without PreVote',
    open() {
      const { file } = readExperiment(golden('etcd-experiment-1.10.0.raft'));
      const store = new TrialStore(file);
      store.add(runTrials(file, [WITH_PROGRAMS], 0, 4));
      return resultCsv(store.summary());
    },
    means: 'variant,seed,downtime,terms\n,1,491.41,2\n,2,253.408,1\n,3,212.357,1\n,4,280.847,1\n',
  },
  {
    format: 'a lecture with an etcd lesson',
    open() {
      const [part] = readLectureFile(golden('etcd-lecture-1.10.0.json')).parts;
      const { frames, steps } = runLesson(sourceOf(part), 'en', WITH_PROGRAMS).run;
      return {
        hash: frames.at(-1).hash,
        scenes: steps.map(({ frame }) => frame),
        key: steps[0].question.choices.map(({ isRight }) => isRight),
      };
    },
    means: { hash: 6_622_852_995_342_532, scenes: [47, 53], key: [false, true] },
  },
]);
