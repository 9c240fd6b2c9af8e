/** Plays the commands of a story on a fresh member of the simulation. */
import type { Answer, Call, CallType, LeaderKey } from '../api/calls.ts';
import { isError } from '../api/errors.ts';
import { ALARMS, type AlarmAction, type AlarmType } from '../api/requests.ts';
import { WATCH } from '../client/client.ts';
import type { Server } from '../server/server.ts';
import type { WatchRequest, WatchResponse, WatchStream } from '../server/watches.ts';
import { RANGE_REQUEST } from '../wire/requests.ts';
import { make } from '../wire/schema.ts';
import { answerLines, watchLines } from './answers.ts';
import { Lab, RECORDED_CLUSTER, settle, startMember } from './lab.ts';
import { type Failure, firstFailure, type Step } from './steps.ts';
import { deleteOf, optionsOf, putOf, rangeOf, txnOf, wordsOf } from './words.ts';

const URLS = '--initial-advertise-peer-urls http://127.0.0.1:2380 --advertise-client-urls http://127.0.0.1:2379';
/** A round for watches that are behind, and a little. */
const ROUND = 110;
/** Puts by which a store must be full. */
const MOST_PUTS = 1_000;

type Command = (player: Player, words: readonly string[], input: readonly string[]) => readonly string[];

const COMMANDS: Readonly<Record<string, Command>> = {
  put: (player, words) => player.answer({ type: 'put', request: putOf(words) }),
  range: (player, words) => player.answer({ type: 'range', request: rangeOf(words) }),
  delete: (player, words) => player.answer({ type: 'deleteRange', request: deleteOf(words) }),
  txn: (player, _, input) => player.answer({ type: 'txn', request: txnOf(input) }),
  compact: (player, [revision]) => player.answer({ type: 'compaction', request: { revision: Number(revision), physical: true } }),
  compactnow: (player) => player.answer({ type: 'compaction', request: { revision: player.revision(), physical: true } }),
  grant: (player, [id = '', ttl]) => player.answer({ type: 'leaseGrant', request: { id: BigInt(id), ttl: Number(ttl) } }),
  revoke: (player, [id = '']) => player.answer({ type: 'leaseRevoke', request: { id: BigInt(id) } }),
  keepalive: (player, [id = '']) => player.answer({ type: 'leaseKeepAlive', request: { id: BigInt(id) } }),
  timetolive: (player, [id = '', keys]) => player.answer({ type: 'leaseTimeToLive', request: { id: BigInt(id), keys: keys === 'keys' } }),
  leases: (player) => player.answer({ type: 'leaseLeases', request: {} }),
  hashkv: (player, [revision]) => player.answer({ type: 'hashKv', request: { revision: Number(revision ?? 0) } }),
  defragment: (player) => player.answer({ type: 'defragment', request: {} }),
  alarm: (player, [action = '', alarm]) => player.alarm(action, ALARMS.find((each) => each === alarm) ?? 'NONE'),
  lock: (player, [name = '', lease = '']) => player.answer({ type: 'lock', request: { name, lease: BigInt(lease) } }),
  unlock: (player, [key = '']) => player.answer({ type: 'unlock', request: { key } }),
  campaign: (player, [name = '', lease = '', value = '']) => player.campaign({ name, lease: BigInt(lease), value }),
  proclaim: (player, [value = '']) => player.answer({ type: 'proclaim', request: { leader: player.leader, value } }),
  leader: (player, [name = '']) => player.answer({ type: 'leader', request: { name } }),
  resign: (player) => player.answer({ type: 'resign', request: { leader: player.leader } }),
  watch: (player, words) => player.watch(words),
  cancel: (player, [id]) => player.cancel(Number(id)),
  progress: (player) => player.progress(),
  expire: (player, [id = '']) => player.expire(BigInt(id)),
  elapse: (player, [seconds]) => player.elapse(Number(seconds) * 1_000),
  entries: (player) => player.entries(),
  fill: (player, [key = '', size]) => player.fill(key, 'x'.repeat(Number(size))),
};

/** Whether the text is a story, and no transcript of another kind. */
export function isStory(text: string): boolean {
  const first = text.split('\n').find((line) => line !== '' && !line.startsWith('#'));
  return COMMANDS[first?.split(' ')[0] ?? ''] !== undefined;
}

/** Undefined if every command is answered as expected. */
export function checkStory(text: string): Failure | undefined {
  const player = new Player(/^# etcd (--.*)$/m.exec(text)?.[1] ?? '');
  return firstFailure(text, (step) => player.play(step));
}

class Player {
  leader: LeaderKey = { name: '', key: '', revision: 0, lease: 0n };
  private readonly lab = new Lab({ ...RECORDED_CLUSTER, voters: 1 }, 1, true);
  private readonly stream: WatchStream;
  private inbox: WatchResponse[] = [];
  private raftIndex: number | undefined;
  /** How many puts fill a store is not certain: from there on revisions are not shown. */
  private hidesRevisions = false;

  constructor(flags: string) {
    startMember(this.lab, 1, `${URLS} ${flags}`);
    settle(this.lab, [1]);
    this.stream = this.server.openStream((response) => this.inbox.push(response));
  }

  private get server(): Server {
    return this.lab.serverOf(1) as Server;
  }

  play({ command, input }: Step): readonly string[] {
    const [name = '', ...words] = wordsOf(command);
    const lines = COMMANDS[name]?.(this, words, input) ?? [`unknown command ${name}`];
    const received = this.inbox.sort((a, b) => a.watchId - b.watchId);
    this.inbox = [];
    const all = [...lines, ...received.flatMap(watchLines)];
    return this.hidesRevisions ? all.map((line) => line.replace(/\b(rev|compacted) \d+/g, '$1 _').replace(/ ([cmv])\d+/g, ' $1_')) : all;
  }

  call<T extends CallType>(call: Call<T>): Answer<T> {
    const { server, lab } = this;
    const answers: Answer<T>[] = [];
    server.tasks.start(
      (function* () {
        answers.push(yield* server.call(call));
      })(),
    );
    if (answers.length === 0) lab.wake(1);
    lab.until(() => answers.length > 0);
    return answers[0] as Answer<T>;
  }

  answer<T extends CallType>(call: Call<T>): readonly string[] {
    return answerLines(call.type, this.call(call));
  }

  revision(): number {
    const answer = this.call({ type: 'range', request: make(RANGE_REQUEST, { key: 'a' }) });
    return isError(answer) ? 0 : answer.header.revision;
  }

  /** `disarm` does as etcdctl: it takes each alarm away from the member that raised it. */
  alarm(action: string, alarm: AlarmType): readonly string[] {
    if (action !== 'disarm')
      return this.answer({ type: 'alarm', request: { action: action.toUpperCase() as AlarmAction, alarm, memberId: 0n } });
    const listed = this.call({ type: 'alarm', request: { action: 'GET', alarm, memberId: 0n } });
    if (isError(listed)) return [];
    return listed.alarms.flatMap((each) => this.answer({ type: 'alarm', request: { action: 'DEACTIVATE', ...each } }));
  }

  campaign(request: Call<'campaign'>['request']): readonly string[] {
    const answer = this.call({ type: 'campaign', request });
    if (!isError(answer)) this.leader = answer.leader;
    return answerLines('campaign', answer);
  }

  watch(words: readonly string[]): readonly string[] {
    const { plain, options, number } = optionsOf(words, 1, ['prev_kv', 'noput', 'nodelete', 'fragment', 'progress_notify']);
    const [key = '', rangeEnd = ''] = plain;
    const request: WatchRequest = {
      ...WATCH,
      key,
      rangeEnd,
      startRevision: number('revision'),
      watchId: number('id'),
      prevKv: options.has('prev_kv'),
      noPut: options.has('noput'),
      noDelete: options.has('nodelete'),
      fragment: options.has('fragment'),
      progressNotify: options.has('progress_notify'),
    };
    this.stream.create(request);
    return request.startRevision === 0 ? [] : this.elapse(ROUND);
  }

  cancel(id: number): readonly string[] {
    this.stream.cancel(id);
    return [];
  }

  progress(): readonly string[] {
    this.stream.progress();
    const told = this.inbox.find(({ watchId, created }) => watchId === -1 && !created);
    this.inbox = this.inbox.filter((response) => response !== told);
    return [told === undefined ? 'no progress' : `progress rev ${told.revision}`];
  }

  expire(id: bigint): readonly string[] {
    this.lab.until(() => this.server.replica.leases.get(id) === undefined);
    return [`expired ${id}`];
  }

  elapse(milliseconds: number): readonly string[] {
    this.lab.elapse(milliseconds);
    return [];
  }

  /** By how much the log has grown since this was last asked. */
  entries(): readonly string[] {
    const { committed } = this.server.raw;
    const grown = committed - (this.raftIndex ?? committed);
    this.raftIndex = committed;
    return [`entries +${grown}`];
  }

  fill(key: string, value: string): readonly string[] {
    this.hidesRevisions = true;
    for (let puts = 0; puts < MOST_PUTS; puts++) {
      const answer = this.call({ type: 'put', request: putOf([key, value]) });
      if (isError(answer)) return answerLines('put', answer);
    }
    return ['not full'];
  }
}
