/** lock and elect: a session whose lease is kept alive, a place in the queue, and Ctrl-C to leave it. */
import { isError } from '../../api/errors.ts';
import type { LeaseId } from '../../api/requests.ts';
import { bytesOfText, textOfBytes } from '../../bytes.ts';
import { WATCH } from '../../client/client.ts';
import { oldest, type Place, queue, waitForTurn } from '../../client/concurrency.ts';
import type { RemoteClient } from '../../client/remote-client.ts';
import { type Task, untilLate, waitFor } from '../../server/task.ts';
import { DELETE_RANGE_REQUEST, RANGE_REQUEST } from '../../wire/requests.ts';
import { make } from '../../wire/schema.ts';
import { GET, print } from './answers.ts';
import { type Cli, EXIT, expectAnswer, Failure, notFound } from './cli.ts';
import type { Flag } from './flags.ts';

export const LOCK_FLAGS: readonly Flag[] = [{ name: 'ttl', kind: 'number', fallback: '10' }];
export const ELECT_FLAGS: readonly Flag[] = [{ name: 'listen', short: 'l', kind: 'bool' }];

/** Seconds of a session that does not say how long. */
const SESSION_TTL = 60;

interface Session {
  readonly lease: LeaseId;
  /** Its lease is gone. */
  isOver: boolean;
}

/** A lease that is renewed as long as the command runs. */
function* openSession(cli: Cli, client: RemoteClient, ttl: number): Task<Session> {
  const { id, ttl: granted } = expectAnswer(
    yield* client.call({ type: 'leaseGrant', request: { id: 0n, ttl: ttl > 0 ? ttl : SESSION_TTL } }),
  );
  const session = { lease: id, isOver: false };
  cli.process.beside.start(renew(cli, client, session, granted));
  return session;
}

function* renew(cli: Cli, client: RemoteClient, session: Session, ttl: number): Task<void> {
  while (!session.isOver) {
    yield* cli.sleep((ttl * 1_000) / 3);
    const answer = yield* client.call({ type: 'leaseKeepAlive', request: { id: session.lease } });
    session.isOver = !isError(answer) && answer.ttl === 0;
  }
}

export function* lock(cli: Cli): Task<void> {
  const [name, ...command] = cli.args;
  if (name === undefined) throw new Failure(EXIT.args, 'lock takes a lock name argument and an optional command to execute');
  const client = cli.patientClient();
  const session = yield* openSession(cli, client, cli.flags.number('ttl'));
  const place = yield* take(cli, client, bytesOfText(name), session, '');
  const [program] = command;
  if (program !== undefined) {
    if (!cli.process.knows(program)) {
      yield* leave(client, place);
      throw new Failure(EXIT.error, notFound(program));
    }
    const env = [['ETCD_LOCK_KEY', textOfBytes(place.key)] as const, ['ETCD_LOCK_REV', String(place.revision)] as const];
    const exit = yield* cli.process.run(command, new Map(env));
    yield* leave(client, place);
    if (exit !== 0) throw new Failure(EXIT.error, `exit status ${exit}`);
    return;
  }
  yield* hold(cli, client, session, place, 'session expired');
}

export function* elect(cli: Cli): Task<void> {
  const [name, proposal] = cli.args.map(bytesOfText);
  if (name === undefined || cli.args.length > 2) {
    throw new Failure(EXIT.args, 'elect takes one election name argument and an optional proposal argument');
  }
  const listens = cli.flags.is('listen');
  if (proposal === undefined && !listens) throw new Failure(EXIT.args, 'no proposal argument but -l not set');
  if (proposal !== undefined && listens) throw new Failure(EXIT.args, 'proposal given but -l is set');
  const client = cli.patientClient();
  if (proposal === undefined) return yield* observe(cli, client, name);
  const session = yield* openSession(cli, client, SESSION_TTL);
  const place = yield* take(cli, client, name, session, proposal);
  yield* hold(cli, client, session, place, 'elect: session expired');
}

/** Waits for the turn. If Ctrl-C comes first, the place is given up. */
function* take(cli: Cli, client: RemoteClient, name: string, { lease }: Session, value: string): Task<Place> {
  const { signals } = cli.process;
  signals.isCaught = true;
  const place = expectAnswer(yield* queue(client, name, lease, value));
  const answer = yield* untilLate(waitForTurn(client, name, place), () => signals.isInterrupted);
  if (answer === undefined) {
    yield* leave(client, place);
    throw new Failure(EXIT.error, 'context canceled');
  }
  if (typeof answer !== 'boolean') throw new Failure(EXIT.error, answer.text);
  return place;
}

/** Shows the key, keeps it until Ctrl-C, and gives it back. */
function* hold(cli: Cli, client: RemoteClient, session: Session, place: Place, lost: string): Task<void> {
  print(cli, GET, expectAnswer(yield* client.call({ type: 'range', request: make(RANGE_REQUEST, { key: place.key }) })));
  const { signals } = cli.process;
  yield* waitFor(() => signals.isInterrupted || session.isOver || undefined);
  if (!signals.isInterrupted) throw new Failure(EXIT.error, lost);
  yield* leave(client, place);
}

function* leave(client: RemoteClient, { key }: Place): Task<void> {
  expectAnswer(yield* client.call({ type: 'deleteRange', request: make(DELETE_RANGE_REQUEST, { key }) }));
}

/** Prints who leads, whenever that changes. */
function* observe(cli: Cli, client: RemoteClient, name: string): Task<void> {
  // It has a session too, though it wants no turn.
  yield* openSession(cli, client, SESSION_TTL);
  const { signals } = cli.process;
  signals.isCaught = true;
  const { key, rangeEnd } = oldest(name);
  let hasChanged = true;
  client.watch({ ...WATCH, key, rangeEnd }, ({ events }) => {
    hasChanged ||= events.length > 0;
  });
  for (let shown = 0; !signals.isInterrupted;) {
    if (!hasChanged) {
      yield () => hasChanged || signals.isInterrupted;
      continue;
    }
    hasChanged = false;
    const answer = expectAnswer(yield* client.call({ type: 'range', request: oldest(name) }));
    const [leader] = answer.kvs;
    if (leader === undefined || leader.modRevision === shown) continue;
    shown = leader.modRevision;
    print(cli, GET, answer);
  }
}
