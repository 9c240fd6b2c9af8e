/**
 * etcd's v3 discovery. A new member registers under a token in another etcd cluster, and waits there until the expected number of members
 * has registered. The first of them, in the order of registration, are the initial cluster.
 */
import type { Answer, Call, CallType } from '../../api/calls.ts';
import { isError } from '../../api/errors.ts';
import type { KeyValue } from '../../api/responses.ts';
import { bytesOfText, textOfBytes } from '../../bytes.ts';
import { WATCH } from '../../client/client.ts';
import { RemoteClient } from '../../client/remote-client.ts';
import { StartError } from '../../host/bootstrap.ts';
import type { EtcdHost } from '../../host/host.ts';
import type { InitialMember, Settings } from '../../host/settings.ts';
import { machineNamedBy } from '../../member/addresses.ts';
import { memberIdOf } from '../../replica/ids.ts';
import { type Task, untilLate, waitFor } from '../../server/task.ts';
import { prefixEnd } from '../../store/span.ts';
import { PUT_REQUEST, RANGE_REQUEST } from '../../wire/requests.ts';
import { make } from '../../wire/schema.ts';
import type { Process } from '../world.ts';
import { initialMembers } from './etcd-flags.ts';

/** Milliseconds: --discovery-request-timeout. */
const REQUEST_TIMEOUT = 5_000;
const RETRY_PAUSE = 2_000;

/** Returns the settings with the discovered members. Ctrl-C, `pkill etcd` and another `etcd` command end the wait. */
export function* discover(process: Process, host: EtcdHost, settings: Settings, given: ReadonlyMap<string, string>): Task<Settings> {
  const { signals } = process;
  const token = given.get('discovery-token') ?? '';
  const endpoints = (given.get('discovery-endpoints') ?? '').split(',');
  if (endpoints.some((endpoint) => host.listenerAt(endpoint, 'client')?.node === host.config.id))
    throw new StartError('the discovery service runs on this machine, and this simulator runs one member per machine');
  yield* host.stop();
  const ports = host.listenForDiscovery(settings);
  signals.isCaught = true;
  try {
    const registry = new Registry(process, host, endpoints, token);
    const members = yield* untilLate(registry.join(settings), () => signals.isInterrupted || !ports.isOpen());
    if (members === undefined) throw new StartError('discovery was interrupted');
    return { ...settings, bootstrap: { members, state: 'new', token } };
  } finally {
    signals.isCaught = false;
    ports.close();
  }
}

class Registry {
  private readonly process: Process;
  private readonly host: EtcdHost;
  private readonly client: RemoteClient;
  private readonly token: string;
  private readonly prefix: string;

  constructor(process: Process, host: EtcdHost, endpoints: readonly string[], token: string) {
    this.process = process;
    this.host = host;
    this.client = new RemoteClient(host, endpoints, REQUEST_TIMEOUT, process.beside);
    this.token = token;
    this.prefix = bytesOfText(`/_etcd/registry/${token}`);
  }

  *join({ name, peerUrls }: Settings): Task<readonly InitialMember[]> {
    const size = yield* this.size();
    const key = `${this.prefix}/members/${memberIdOf(peerUrls.map(bytesOfText), this.token).toString(16)}`;
    const admitted = (registered: readonly KeyValue[]) => {
      const first = registered.slice(0, size);
      if (first.length === size && !first.some((each) => each.key === key)) throw new StartError('discovery: cluster is full');
      return first;
    };
    admitted((yield* this.members()).registered);
    const value = bytesOfText(peerUrls.map((url) => `${name}=${url}`).join(','));
    yield* this.call({ type: 'put', request: make(PUT_REQUEST, { key, value }) });
    for (;;) {
      const { registered, revision } = yield* this.members();
      const members = admitted(registered);
      const isComplete = members.length === size;
      this.print(`discovery: ${members.length} of ${size} members have registered${isComplete ? '' : '; waiting'}`);
      if (isComplete) return yield* this.placed(members);
      yield* this.changeAfter(revision);
    }
  }

  private *size(): Task<number> {
    const { kvs } = yield* this.call({ type: 'range', request: make(RANGE_REQUEST, { key: `${this.prefix}/_config/size` }) });
    const value = kvs[0]?.value;
    if (value === undefined) throw new StartError('discovery: size key not found');
    if (!/^[1-9]\d*$/.test(value)) throw new StartError('discovery: size key is bad');
    return Number(value);
  }

  private get span(): { readonly key: string; readonly rangeEnd: string } {
    const key = `${this.prefix}/members/`;
    return { key, rangeEnd: prefixEnd(key) };
  }

  private *members(): Task<{ readonly registered: readonly KeyValue[]; readonly revision: number }> {
    const { kvs, header } = yield* this.call({ type: 'range', request: make(RANGE_REQUEST, this.span) });
    const registered = kvs.filter(({ value }) => value.includes('=')).sort((a, b) => a.createRevision - b.createRevision);
    return { registered, revision: header.revision };
  }

  private *changeAfter(revision: number): Task<void> {
    let hasChanged = false;
    const watching = this.client.watch({ ...WATCH, ...this.span, startRevision: revision + 1 }, ({ events, canceled }) => {
      hasChanged ||= events.length > 0 || canceled;
    });
    try {
      yield* waitFor(() => hasChanged || undefined);
    } finally {
      watching.close();
    }
  }

  /** Finds the machine of each member. If neither its URL nor its name says which, that is the machine that listens at its URL. */
  private *placed(registered: readonly KeyValue[]): Task<readonly InitialMember[]> {
    const members: InitialMember[] = [];
    for (const member of initialMembers(registered.map(({ value }) => textOfBytes(value)).join(','))) {
      const { name, peerUrls } = member;
      const node = yield* waitFor(() => machineNamedBy(peerUrls, name) ?? this.host.listenerAt(peerUrls[0] ?? '', 'peer')?.node);
      members.push(node === undefined ? member : { ...member, node });
    }
    return members;
  }

  /** Like etcd, it retries for as long as the service is unavailable. */
  private *call<T extends CallType>(call: Call<T>): Task<Exclude<Answer<T>, { code: unknown }>> {
    for (;;) {
      const answer = yield* this.client.call(call);
      if (!isError(answer)) return answer as Exclude<Answer<T>, { code: unknown }>;
      this.process.stderr.writeLine(`etcd: retry connecting to discovery service (${answer.text})`);
      const end = this.host.now + RETRY_PAUSE;
      yield* waitFor(() => this.host.now >= end || undefined);
    }
  }

  private print(line: string): void {
    this.process.stdout.writeLine(`etcd: ${line}`);
  }
}
