/** One line of help for each word of a scenario file. docs/scenarios.md and docs/lesson-reference.md have the full reference. */
import type { Verb } from '#scenario';
import type { SyntaxWords } from './text/en.ts';

export interface Help {
  readonly example: string;
  readonly meaning: (words: SyntaxWords) => string;
}
export type HelpTable = Readonly<Record<string, Help>>;

/** Pairs each example with its text. A word that lacks either does not compile. */
function helpTable<Word extends string>(
  meanings: (words: SyntaxWords) => Readonly<Record<Word, string>>,
  examples: Readonly<Record<NoInfer<Word>, string>>,
): Readonly<Record<Word, Help>> {
  const entries = (Object.keys(examples) as Word[]).map((word): [Word, Help] => [
    word,
    { example: examples[word], meaning: (words) => meanings(words)[word] },
  ]);
  return Object.fromEntries(entries) as Record<Word, Help>;
}

export const KEY_HELP: HelpTable = helpTable(({ key }) => key, {
  scenario: 'scenario: Two crashes',
  title: 'title: Two crashes',
  seed: 'seed: 7',
  cluster: 'cluster:',
  logs: 'logs:',
  steps: 'steps:',
  view: 'view: logs',
  goal: 'goal: Keep two leaders.',
  hide: 'hide: terms votes',
  reached: 'reached: leaders == 2 for 1s',
  lost: 'lost:',
  may: 'may: crash restart',
  spare: 'spare: 1',
  best: 'best: 2',
  hint: 'hint: Look at the logs.',
  conclusion: 'conclusion: A majority is enough.',
  next: 'next: 04-log',
  also: 'also: figure-8',
  zh: 'zh:',
  runs: 'runs: 1000',
  compare: 'compare:',
  versus: 'versus: preVote on',
});

export const MOMENT_HELP: HelpTable = helpTable(({ moment }) => moment, {
  when: 'when leader: …',
  after: 'after 20ms: …',
  past: 'past 20ms: …',
  at: 'at 200ms: …',
  step: 'step 120: …',
  unless: 'unless leader within 60ms: …',
});

export const ACTION_HELP: HelpTable = helpTable(({ action }) => action, {
  scene: 'scene "Name": text',
  beat: 'beat "Name": text',
  ask: 'ask "Question?"',
  choice: 'choice "Yes" correct',
  you: 'you "Crash the leader."',
  point: 'point node 2',
  view: 'view logs',
  inside: 'inside append "Name": text',
  expect: 'expect leader within 1s',
  let: 'let old = leader',
  measure: 'measure elected = time',
  fail: 'fail "Reason" if no leader',
  only: 'only "Label": crash 5',
  wait: 'wait',
  start: 'start',
  region: 'region 2',
});

export const COMMAND_HELP: Readonly<Record<Verb, Help>> = helpTable(({ command }) => command, {
  put: 'put x = 1 at leader',
  get: 'get x at leader',
  delete: 'delete x at leader',
  cas: 'cas x from 1 to 2 at leader',
  run: 'run at 1 "etcdctl put a 1"',
  interrupt: 'interrupt 1 job 1',
  crash: 'crash leader',
  restart: 'restart 1',
  pause: 'pause 1',
  resume: 'resume 1',
  'tick-period': 'tick-period 1 1500',
  'add-machine': 'add-machine',
  campaign: 'campaign 1',
  'transfer-leader': 'transfer-leader leader to 2',
  'forget-leader': 'forget-leader 1',
  snapshot: 'snapshot 1',
  'conf-change': 'conf-change at leader add 6',
  'report-unreachable': 'report-unreachable leader peer 2',
  'report-snapshot': 'report-snapshot leader peer 2 failed',
  'mute-feedback': 'mute-feedback 1 on',
  cut: 'cut 1 <-> 2',
  heal: 'heal 1 <-> 2',
  partition: 'partition 1 2 | rest',
  topology: 'topology 1 -> 2',
  'heal-all': 'heal-all',
  link: 'link 1 <-> 2 latency 50ms',
  filter: 'filter 1 -> 2 drop MsgApp',
  'filter-all': 'filter-all drop MsgApp',
  manual: 'manual on',
  timeout: 'timeout 1',
  'deliver-all': 'deliver-all',
  'write-every': 'write-every 100ms',
  'drop-all': 'drop-all',
  'hold-all': 'hold-all on',
  drop: 'drop MsgApp 1 -> 2',
  hold: 'hold MsgApp 1 -> 2',
  release: 'release MsgApp 1 -> 2',
  deliver: 'deliver MsgApp 1 -> 2',
  delay: 'delay MsgApp by 50ms',
  duplicate: 'duplicate MsgApp',
  'flush-latency': 'flush-latency 1 100ms',
  'fail-flush': 'fail-flush 1',
  'disk-capacity': 'disk-capacity 1 4096',
  damage: 'damage 1 tail bit 3',
  'lose-disk': 'lose-disk 1',
  'lying-disk': 'lying-disk 1 on',
  'stale-disk': 'stale-disk 1 records 2',
  'load-disk': 'load-disk 1 …',
  split: 'split m at leader',
  heartbeats: 'heartbeats bundled',
  placement: 'placement off',
});

export const CONDITION_HELP: HelpTable = helpTable(({ condition }) => condition, {
  leader: 'leader not old',
  established: 'established',
  no: 'no leader',
  node: 'node 2 is candidate',
  term: 'term 2',
  committed: 'committed 2',
  applied: 'applied 2',
  agreed: 'agreed',
  value: 'value x = 1 on all',
  answered: 'answered',
  printed: 'printed "OK"',
  safe: 'safe',
  violation: 'violation',
  electable: 'electable 1 3',
  entry: 'entry 4 on 2 is safe',
  logs: 'logs possible',
});
