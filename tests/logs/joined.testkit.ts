/** The ways in which people cut, join and repeat a log, and the part of a report that none of them may change. */
import { observedRun, reportOf, summaryOf } from '../../src/features/server-logs/core/index.ts';

const HAS_TIME = /\d\d:\d\d:\d\d|"ts":\d|^\d{6} /;

/** A line without a time, such as a Go panic, stays with the line before it, because nothing else dates it. */
function recordsOf(text) {
  const records = [];
  for (const line of text.split('\n').filter(Boolean)) {
    if (records.length === 0 || HAS_TIME.test(line)) records.push(line);
    else records[records.length - 1] += `\n${line}`;
  }
  return records;
}

const linesOf = (records) => records.flatMap((record) => record.split('\n'));

function shuffled(items, random) {
  const rest = [...items];
  return items.map(() => rest.splice(random.below(rest.length), 1)[0]);
}

/** Cuts the records into two to five pieces, each of which repeats up to `overlap` records of the piece before it. */
function piecesOf(records, random, overlap = 0) {
  const cuts = Array.from({ length: 1 + random.below(4) }, () => random.below(records.length)).sort((a, b) => a - b);
  return [0, ...cuts].map((from, i) => records.slice(Math.max(0, from - random.below(overlap + 1)), cuts[i]));
}

const PATTERNS = [/raft|leader/, /term/, /warn|error|fatal|panic| [WEC] \| /, /peer|member/];

function extractOf(records, random) {
  const pattern = PATTERNS[random.below(PATTERNS.length)];
  return linesOf(records).filter((line) => pattern.test(line));
}

/** Each change returns the lines of one or more files. */
export const CHANGES = {
  'the end before the beginning': (records, random) => {
    const cut = random.below(records.length);
    return [[...records.slice(cut), ...records.slice(0, cut)]];
  },
  'pieces in any order': (records, random) => [shuffled(piecesOf(records, random), random).flat()],
  'overlapping pieces': (records, random) => [piecesOf(records, random, 40).flat()],
  'overlapping pieces in any order': (records, random) => [shuffled(piecesOf(records, random, 40), random).flat()],
  'a file for each piece': (records, random) => shuffled(piecesOf(records, random, 40 * random.below(2)), random),
  'pieces in two files': (records, random) => {
    const pieces = shuffled(piecesOf(records, random, 40 * random.below(2)), random);
    return [0, 1].map((file) => pieces.filter((_, i) => i % 2 === file).flat());
  },
  'the whole log three times': (records) => [[...records, ...records, ...records]],
  'every line twice': (records) => [linesOf(records).flatMap((line) => [line, line])],
  'an extract after the log': (records, random) => [[...records, ...extractOf(records, random)]],
  'an extract before the log': (records, random) => [[...extractOf(records, random), ...records]],
  'an extract in another file': (records, random) => shuffled([extractOf(records, random), records], random),
  'lost line breaks': (records, random) => [[records.reduce((text, record) => text + (random.below(8) === 0 ? '' : '\n') + record)]],
  'overlapping pieces without a final line break': (records, random) => [
    [
      shuffled(piecesOf(records, random, 40), random)
        .map((piece) => piece.join('\n'))
        .join(''),
    ],
  ],
  'overlapping pieces, newest first': (records, random) => [linesOf(piecesOf(records, random, 40).flat()).reverse()],
};

/** Applies a change to each file. Further files get the names of rotated logs. */
export function changed(files, change, random) {
  return files.flatMap(({ name, text }) =>
    change(recordsOf(text), random).map((lines, i) => [`${name}.log${i === 0 ? '' : `.${i}`}`, lines.join('\n')]),
  );
}

const TIME = /(\d{4})([-/])(\d\d)[-/](\d\d)([T ])(\d\d:\d\d:\d\d)/g;

/** Returns the log as it would be if its clock had been set back before a random line. */
export function withClockSetBack(text, seconds, random) {
  const records = recordsOf(text);
  const step = random.below(records.length);
  const earlier = (_, year, mark, month, day, space, clock) => {
    const time = new Date(Date.parse(`${year}-${month}-${day}T${clock}Z`) - 1_000 * seconds).toISOString();
    return `${time.slice(0, 10).replaceAll('-', mark)}${space}${time.slice(11, 19)}`;
  };
  return records.map((record, i) => (i < step ? record : record.replace(TIME, earlier))).join('\n');
}

/** Returns what the report says happened, and separately its times in milliseconds and its counts of lines. */
export function storyOf(logs) {
  const run = observedRun(logs);
  const { members, findings, end, unexplained, groups } = reportOf(logs, run, { hasReplay: false });
  const { restarts, elections, leaderless } = summaryOf(run, findings);
  return {
    story: {
      groups,
      members: members.map(({ label, ids, isMissing }) => [label, ids, isMissing]),
      findings: findings.map(({ code, certainty, members: about, how, isOver }) => [code, certainty, about, how, isOver]),
      restarts: restarts.map(({ member, how, back }) => [member, how, back !== null]),
      elections: elections.map(({ term, winner, votes }) => [term, winner, votes]),
      leaderless: leaderless.length,
      end: [end.state, end.leaders, end.running, end.down],
    },
    times: [...findings.map(({ from }) => from / 1_000), ...restarts.map(({ gone }) => Date.parse(gone))],
    counts: [findings.map(({ count, explained }) => [count, explained]), unexplained.reduce((sum, { count }) => sum + count, 0)],
  };
}
