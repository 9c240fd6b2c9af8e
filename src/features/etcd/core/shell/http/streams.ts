/** What the JSON gateway tells a line at a time, as long as somebody listens: watches, and who leads an election. */
import { ERRORS, type EtcdError, isError } from '../../api/errors.ts';
import type { KeyValue } from '../../api/responses.ts';
import { type Bytes, bytesOfText } from '../../bytes.ts';
import { type Client, WATCH, type Watching } from '../../client/client.ts';
import { oldest } from '../../client/concurrency.ts';
import { type Task, waitFor } from '../../server/task.ts';
import type { WatchRequest, WatchResponse } from '../../server/watches.ts';
import { prefixEnd } from '../../store/span.ts';
import { fromJson, toJson } from '../../wire/json.ts';
import { LEADER_RESPONSE, WATCH_MESSAGE } from '../../wire/responses.ts';
import { bool, bytes, choice, int, many, one, type Schema, schema } from '../../wire/schema.ts';
import type { Process } from '../world.ts';

type CreateRequest = Pick<WatchRequest, 'key' | 'rangeEnd' | 'startRevision' | 'progressNotify' | 'prevKv' | 'watchId'> & {
  readonly filters: readonly ('NOPUT' | 'NODELETE')[];
};
const CREATE: Schema<CreateRequest> = schema({
  key: bytes(1),
  rangeEnd: bytes(2),
  startRevision: int(3),
  progressNotify: bool(4),
  filters: many(choice(5, ['NOPUT', 'NODELETE'])),
  prevKv: bool(6),
  watchId: int(7),
});
const WATCH_REQUEST: Schema<{ readonly createRequest: typeof CREATE.blank | undefined }> = schema({ createRequest: one(1, () => CREATE) });
const OBSERVE_REQUEST: Schema<{ readonly name: Bytes }> = schema({ name: bytes(1) });

/** Gives the end of what it tells, or why it tells nothing. */
type Stream = (process: Process, client: Client, body: unknown) => Task<string | EtcdError>;

export const STREAMS: Readonly<Record<string, Stream>> = { watch, 'election/observe': observe };

/** Prints what comes until the server cancels it or Ctrl-C. */
function* watch({ stdout }: Process, client: Client, body: unknown): Task<string | EtcdError> {
  const request = fromJson(WATCH_REQUEST, body).createRequest;
  // Without a watch nothing is ever told.
  if (request === undefined) return (yield* waitFor<string>(() => undefined)) ?? '';
  const { filters } = request;
  const status = yield* client.call({ type: 'status', request: {} });
  if (isError(status)) return status;
  const watched = { ...WATCH, ...request, noPut: filters.includes('NOPUT'), noDelete: filters.includes('NODELETE') };
  const inbox = new Inbox(client, watched);
  try {
    for (;;) {
      const response = yield* inbox.next();
      if (response === undefined) return '';
      if (isError(response)) return response;
      const header = { ...status.header, revision: response.revision };
      const message = { ...response, header, cancelReason: bytesOfText(response.cancelReason) };
      stdout.writeLine(`{"result":${toJson(WATCH_MESSAGE, message, { form: 'gateway' })}}`);
    }
  } finally {
    inbox.close();
  }
}

/** Prints who leads, and what the leader says, whenever that changes. */
function* observe({ stdout }: Process, client: Client, body: unknown): Task<string | EtcdError> {
  const { name } = fromJson(OBSERVE_REQUEST, body);
  for (;;) {
    const answer = yield* client.call({ type: 'range', request: oldest(name) });
    if (isError(answer)) return answer;
    const { header, kvs } = answer;
    const tell = (kv: KeyValue, revision: number) => {
      const told = toJson(LEADER_RESPONSE, { header: { ...header, revision }, kv }, { form: 'gateway' });
      stdout.writeLine(`{"result":${told}}`);
    };
    const [leader] = kvs;
    if (leader !== undefined) tell(leader, header.revision);
    const prefix = `${name}/`;
    const keys = leader === undefined ? { key: prefix, rangeEnd: prefixEnd(prefix) } : { key: leader.key };
    const inbox = new Inbox(client, { ...WATCH, ...keys, startRevision: header.revision + 1 });
    try {
      // Who is new leads if nobody did; when the leader is gone, the next one is looked for.
      for (let isOver = false; !isOver;) {
        const response = yield* inbox.next();
        if (response === undefined) return '';
        if (isError(response)) return response;
        for (const { type, kv } of response.events) {
          isOver ||= type === 'DELETE' || leader === undefined;
          if (type === 'PUT' && leader !== undefined) tell(kv, response.revision);
        }
      }
    } finally {
      inbox.close();
    }
  }
}

/** What a watch has told and nobody has read yet. */
class Inbox {
  private readonly responses: WatchResponse[] = [];
  private readonly watching: Watching;

  constructor(client: Client, request: WatchRequest) {
    this.watching = client.watch(request, (response) => this.responses.push(response));
  }

  /** Undefined: nothing will come any more. */
  *next(): Task<WatchResponse | EtcdError | undefined> {
    const { watching, responses } = this;
    const end = () => (watching.isRefused() ? ERRORS.notForLearners : watching.isBroken() ? 'broken' : undefined);
    const found = yield* waitFor<WatchResponse | EtcdError | 'broken'>(() => responses.shift() ?? end());
    return found === 'broken' ? undefined : found;
  }

  close(): void {
    this.watching.close();
  }
}
