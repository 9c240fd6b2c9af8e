/** The same logs with neutral names and addresses, for those who show them to others. */
import type { Fact, Settings } from './facts.ts';
import { DATABASE_DAMAGE, DISK_FAILURE, hostOf, INCONSISTENCY, START_FAILURES, WAL_DAMAGE } from './read/values.ts';
import type { ReadLogs } from './reader.ts';
import { type FieldKind, SHAPES } from './shapes.ts';

/** Of a process's last words: what the diagnoses know, and nothing that its author may have put between. */
const REASONS = [
  DISK_FAILURE,
  WAL_DAMAGE,
  DATABASE_DAMAGE,
  /has already been bootstrapped|out of range/,
  INCONSISTENCY,
  ...Object.values(START_FAILURES),
];

export function neutral(logs: ReadLogs): ReadLogs {
  const numbered = (make: (count: number) => string) => {
    const given = new Map<string, string>();
    return (text: string) => {
      const known = given.get(text) ?? make(given.size + 1);
      given.set(text, known);
      return known;
    };
  };
  const id = numbered((count) => (0xa0 + count).toString(16));
  const name = numbered((count) => `m${count}`);
  const host = numbered((count) => `192.0.2.${count}`);
  const token = numbered((count) => `token-${count}`);
  const address = (text: string) => host(hostOf(text)) + text.slice(hostOf(text).length);
  const names = new Set(logs.streams.flatMap(({ facts }) => facts.flatMap((fact) => (fact.type === 'name' ? [fact.name] : []))));
  const writer = (text: string) => (names.has(text) ? name(text) : id(text));
  const settings = ({ cluster, ...rest }: Settings): Settings => ({
    ...rest,
    ...(rest.address === undefined ? {} : { address: address(rest.address) }),
    ...(rest.token === undefined ? {} : { token: token(rest.token) }),
    ...(rest.host === undefined ? {} : { host: host(rest.host) }),
    cluster: new Map([...cluster].map(([one, at]) => [name(one), address(at)])),
  });
  const changes: Partial<Record<Exclude<FieldKind, readonly string[]>, (value: never) => unknown>> = {
    id,
    name,
    host,
    address,
    settings,
    ids: (ids: readonly string[]) => ids.map(id),
  };
  const factOf = (fact: Fact): Fact => {
    const own: Record<string, unknown> = { ...fact, by: fact.by === undefined ? undefined : writer(fact.by) };
    for (const [field, kind] of Object.entries<FieldKind>(SHAPES[fact.type])) {
      const change = typeof kind === 'string' ? changes[kind] : undefined;
      if (change !== undefined && own[field] !== undefined) own[field] = change(own[field] as never);
    }
    if (fact.type === 'fatal') own.reason = REASONS.map((words) => words.exec(fact.reason)?.[0]).find(Boolean) ?? '';
    if (fact.complaint !== undefined) own.complaint = { ...fact.complaint, message: '' };
    return own as unknown as Fact;
  };
  return {
    ...logs,
    files: logs.files.map((_, i) => `log-${i + 1}`),
    streams: logs.streams.map((stream) => ({
      ...stream,
      writer: stream.writer && `writer-${id(stream.writer)}`,
      facts: stream.facts.map(factOf),
      warnings: stream.warnings.map(factOf),
    })),
  };
}
