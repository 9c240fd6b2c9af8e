/** Links and files that hold a run. */
import { expect } from 'vitest';
import { fetchProgram } from '#programs';
import {
  completed,
  decodeLink,
  encodeLink,
  judgeSolution,
  loadLessonOptions,
  presetScenario,
  printLogs,
  questionsOf,
  readScenarioFile,
  readTrace,
  runLesson,
  runScenario,
  runScenarioFile,
  verifyTrace,
} from '#scenario';
import { GOLDEN_LESSON, GOLDEN_SOLUTION } from '#testkit/scenario/link/golden-lesson-links';
import { GOLDEN_LINKS } from '#testkit/scenario/link/golden-links';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openTestSession } from '#testkit/session/session';
import { golden, storedText, testFormats } from './released.testkit.ts';

function decode(link) {
  const decoded = decodeLink(link, presetScenario);
  return decoded.ok ? decoded.value : expect.unreachable(decoded.problem.code);
}

function playLink(link) {
  const { scenario, step } = decode(link);
  return { ...scenario, last: runScenario(scenario, step, WITH_PROGRAMS).last };
}

/** golden-links.test.ts checks the hash of each of these links. */
const linkWithHash = (hash) => GOLDEN_LINKS.find((each) => each.hash === hash).link;

const violationsIn = (frame) => frame.violations.map(({ property }) => property);

testFormats([
  {
    format: 'link, version 1',
    open() {
      const { seed, cluster, acts, last } = playLink(linkWithHash('a9841921'));
      return { seed, voters: cluster.voters, commands: acts.map(({ command }) => command.type), step: last.number };
    },
    means: { seed: 11, voters: 5, commands: ['link', 'campaign', 'crash'], step: 70 },
  },
  {
    format: 'title in a link',
    open: () =>
      ['#calm-election?title=Lecture%205%3A%20faults%20%28%E6%95%85%E9%9A%9C%29&step=60', '#calm-election?title=Lecture%25205&step=60']
        .map(decode)
        .map(({ title, step }) => ({ title, step })),
    means: [
      { title: 'Lecture 5: faults (故障)', step: 60 },
      { title: 'Lecture%205', step: 60 },
    ],
  },
  {
    format: 'given logs in a link',
    open: () => printLogs(playLink(linkWithHash('dd2cfe45')).cluster.given),
    means: ['1: 1(x=1) 1(add) 1 4 4; term 5', '2 (b): 1 1 1 4; term 5; vote 2; commit 1', '3: 1 1 1 2 2 3; term 5; down'],
  },
  {
    format: 'the option `faithful` in a link',
    open() {
      const { cluster, last } = playLink(linkWithHash('fb4011cb'));
      return { faithful: cluster.faithful, failures: last.nodes.map(({ failure }) => failure?.code) };
    },
    means: { faithful: true, failures: [undefined, undefined, 'member-removed'] },
  },
  ...Object.entries({
    link: () => playLink(linkWithHash('60dca974')).last,
    'scenario file': () => runScenarioFile(readScenarioFile(golden('append-and-local-read.raft')).file).frames.at(-1),
  }).map(([form, lastFrame]) => ({
    format: `an append and a local read in a ${form}`,
    open: () => lastFrame().calls.map(({ op, result }) => [op, result.value]),
    means: [
      [{ type: 'append', key: 'x', value: 'a' }, null],
      [{ type: 'append', key: 'x', value: 'b c' }, 'a'],
      [{ type: 'get', key: 'x', local: true }, 'a'],
    ],
  })),
  ...Object.entries({
    link: () => playLink(golden('sites-link.txt').trim()),
    'scenario file'() {
      const { scenario, frames } = runScenarioFile(readScenarioFile(golden('sites.raft')).file);
      return { ...scenario, last: frames.at(-1) };
    },
  }).map(([form, play]) => ({
    format: `the options \`sites\` and \`roundTrips\` in a ${form}`,
    open() {
      const { cluster, last } = play();
      const [{ askedAt, endedAt }] = last.calls;
      return { sites: cluster.sites, roundTrips: cluster.roundTrips, latency: endedAt - askedAt, hash: last.hash };
    },
    means: {
      sites: [
        { name: 'East', nodes: [1, 2] },
        { name: 'Central', nodes: [3, 4] },
        { name: 'Väst', nodes: [5] },
      ],
      roundTrips: {
        inside: 2_000,
        between: [
          ['East', 'Central', 20_000],
          ['East', 'Väst', 70_000],
          ['Central', 'Väst', 50_000],
        ],
      },
      latency: 72_257,
      hash: 4_530_648_038_477_072,
    },
  })),
  {
    format: 'the option `change` in a link',
    open() {
      const { cluster, last } = playLink(golden('change-link.txt').trim());
      return { change: cluster.change, violations: violationsIn(last), hash: last.hash };
    },
    means: { change: 'vote-for-any-log', violations: ['leader-completeness'], hash: 5_834_722_074_759_281 },
  },
  {
    format: 'the option `leaderStickiness` in a link',
    open() {
      const { cluster, last } = playLink(golden('stickiness-link.txt').trim());
      return { options: [cluster.preVote, cluster.leaderStickiness, cluster.checkQuorum], hash: last.hash };
    },
    means: { options: [true, true, false], hash: 6_811_011_187_167_733 },
  },
  {
    format: 'scenario file',
    open() {
      const { file } = readScenarioFile(golden('scenario.raft'));
      const { beats, expectations, frames } = runScenarioFile(file);
      const scenes = beats.map(({ name, frame }) => `${frame} ${name}`);
      return { scenes, chinese: file.zh.get('Stored'), met: expectations.map(({ ok }) => ok), hash: frames.at(-1).hash };
    },
    means: {
      scenes: ['36 Stored', '52 Replaced'],
      chinese: ['已存储', '所有节点都有 x = 1。'],
      met: [true, true, true],
      hash: 1_123_190_683_173_666,
    },
  },
  {
    format: 'trace, version 1',
    open: () => completed(verifyTrace(readTrace(golden('trace-v1.txt')).value)),
    means: { same: 64, difference: undefined },
  },
  {
    format: 'recording in a scenario file, version 1',
    async open() {
      const source = storedText('src/features/own-raft/view/golden/lesson-v1.txt');
      const { run } = runLesson(source, 'en', await loadLessonOptions(source, fetchProgram));
      return { violations: violationsIn(run.frames.at(-1)), hash: run.frames.at(-1).hash };
    },
    means: { violations: ['election-safety'], hash: 6_511_815_595_135_580 },
  },
  {
    format: 'program link, version 1',
    async open() {
      const [fragment] = storedText('src/features/own-raft/programs/golden-link.txt').split('\n');
      const { session } = await openTestSession({ fragment });
      const { rule, frame } = session.setup().code.verdict;
      const stepsToMistake = frame - session.store.getState().cursor;
      await session.next();
      await session.next();
      const { head, notice } = session.store.getState();
      return { rule, stepsToMistake, head, hash: session.frame(head).hash, notice: notice?.code };
    },
    means: { rule: 'commit-term', stepsToMistake: 1, head: 17, hash: 3_219_580_755_154_296, notice: 'recording-end' },
  },
  {
    format: 'lesson link, version 1',
    open() {
      const { run } = runLesson(decode(GOLDEN_LESSON).lesson.source);
      const scenes = run.steps.map(({ name, view }) => [name, view?.name]);
      const answers = questionsOf(run).map(({ choices }) => choices.find(({ isRight }) => isRight));
      return { title: run.scenario.name, scenes, answers };
    },
    means: {
      title: 'Who leads? 谁当选',
      scenes: [
        ['Start', undefined],
        ['Elected', 'logs'],
        ['', 'logs'],
      ],
      answers: [expect.objectContaining({ node: 3 }), expect.objectContaining({ text: '3' })],
    },
  },
  {
    format: 'lesson link with a solution, version 1',
    async open() {
      const content = decode(GOLDEN_SOLUTION);
      expect(decode(await encodeLink(content, presetScenario))).toEqual(content);
      const { type, commands } = judgeSolution(runLesson(content.lesson.source).run, content.scenario, content.step);
      return { isChallenge: content.lesson.isChallenge, type, commands };
    },
    means: { isChallenge: true, type: 'solved', commands: 1 },
  },
]);
