/** How fast logs of a real cluster are read: mostly slow requests, as in the field, and an election now and then. */
import { diagnose, LogReader, observedRun } from '../src/features/server-logs/core/index.ts';
import { type Context, cpuMillis, type Figure, figure } from './benchmark.ts';

const PIECE = 1_048_576;
const IDS = ['118dbe2082688029', '3ce5c882ec976a40', '6d3800ef87bc25b1'];

const time = (line: number) => new Date(Date.UTC(2026, 11, 17) + 37 * line).toISOString();

/** Line `i` of a member's log. */
function lineOf(member: number, i: number): string {
  const [own = '', other = ''] = [IDS[member], IDS[(member + 1) % IDS.length]];
  const head = `{"level":"warn","ts":"${time(i)}","caller":`;
  if (i % 50 !== 0) {
    const request = `header:<ID:${9_235_091_201_388 + i} > put:<key:\\"/registry/leases/kube-system/${i}\\" value_size:1024 >`;
    return `${head}"etcdserver/util.go:170","msg":"apply request took too long","took":"164.018335ms","expected-duration":"100ms","prefix":"","request":"${request}","response":"size:4"}\n`;
  }
  const term = 2 + i / 50;
  const texts = [
    `${own} is starting a new election at term ${term - 1}`,
    `${own} became candidate at term ${term}`,
    `${own} [logterm: ${term - 1}, index: ${i}] sent MsgVote request to ${other} at term ${term}`,
    `raft.node: ${own} elected leader ${other} at term ${term}`,
  ];
  return `${head}"etcdserver/zap_raft.go:77","msg":"${texts[(i / 50) % texts.length]}"}\n`;
}

export interface LogSpeed {
  /** Of reading alone, in million characters a second. */
  readonly read: number;
  /** Milliseconds to make a run of the facts and to say why. */
  readonly judged: number;
}

/** Three files of together so many million characters, in pieces of one. */
export function measureLogs(millions: number): LogSpeed {
  const reader = new LogReader(Date.UTC(2027, 0) * 1_000);
  let reading = 0;
  for (let member = 0; member < IDS.length; member++) {
    reader.open(`m${member + 1}.log`);
    let i = 0;
    for (let piece = 0; piece < millions / IDS.length; piece++) {
      let text = '';
      while (text.length < PIECE) text += lineOf(member, i++);
      const began = cpuMillis();
      reader.feed(text);
      reading += cpuMillis() - began;
    }
  }
  const logs = reader.end();
  const began = cpuMillis();
  diagnose(observedRun(logs));
  return { read: (millions * PIECE) / 1_000 / reading, judged: cpuMillis() - began };
}

export function benchmark({ isSmoke }: Context): readonly Figure[] {
  const { read, judged } = measureLogs(isSmoke ? 3 : 200);
  return [figure('reading', read, 'MB/CPU s'), figure('diagnosis of 200 MB: CPU time', judged, 'ms')];
}
