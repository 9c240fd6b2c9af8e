/** member add, remove, update, promote and list. */
import type { MembersResponse } from '../../api/calls.ts';
import { type Bytes, bytesOfText, textOfBytes } from '../../bytes.ts';
import type { Member } from '../../replica/members.ts';
import type { Task } from '../../server/task.ts';
import { toJson } from '../../wire/json.ts';
import { MEMBER_ADD_RESPONSE, MEMBERS_RESPONSE } from '../../wire/responses.ts';
import { field, headerFields, print, quoted } from './answers.ts';
import { type Cli, EXIT, expectAnswer, Failure, idOf, memberText } from './cli.ts';
import { printRows } from './endpoints.ts';
import type { Flag } from './flags.ts';

const PEER_URLS: Flag = { name: 'peer-urls', kind: 'text' };
export const ADD_FLAGS: readonly Flag[] = [PEER_URLS, { name: 'learner', kind: 'bool' }];
export const UPDATE_FLAGS: readonly Flag[] = [PEER_URLS];
export const LIST_FLAGS: readonly Flag[] = [{ name: 'consistency', kind: 'text', fallback: 'l' }];

function peerUrls(cli: Cli): readonly Bytes[] {
  const text = cli.flags.text('peer-urls');
  if (text === '') throw new Failure(EXIT.args, 'member peer urls not provided');
  const urls = text.split(',').map((url) => url.trim());
  for (const url of urls) {
    const problem = problemWithUrl(url);
    if (problem !== undefined) throw new Failure(EXIT.error, problem);
  }
  return urls.map(bytesOfText);
}

export function problemWithUrl(url: string): string | undefined {
  if (!/^[a-z]/i.test(url) && /^[^/]*:/.test(url)) return `parse ${JSON.stringify(url)}: first path segment in URL cannot contain colon`;
  const [, scheme = '', host = '', path = ''] = /^(\w+):\/\/([^/]*)(.*)$/.exec(url) ?? [];
  if (/^unixs?$/.test(scheme)) return undefined;
  if (!/^https?$/.test(scheme)) return `URL scheme must be http, https, unix, or unixs: ${url}`;
  if (!/:[^:]*$/.test(host)) return `URL address does not have the form "host:port": ${url}`;
  return path === '' ? undefined : `URL must not contain a path: ${url}`;
}

function memberId(cli: Cli): bigint {
  const [text = ''] = cli.args;
  if (cli.args.length !== 1) throw new Failure(EXIT.args, 'member ID is not provided');
  return idOf(text, 'ParseUint', (problem) => `bad member ID arg (${problem}), expecting ID in Hex`);
}

export function* add(cli: Cli): Task<void> {
  const [name] = cli.args;
  if (name === undefined) throw new Failure(EXIT.args, 'member name not provided');
  if (cli.args.length > 1) {
    const meant = cli.args.filter((arg) => arg.startsWith('http')).map((url) => `, did you mean --peer-urls=${url}`);
    throw new Failure(EXIT.args, `too many arguments${meant.join('')}`);
  }
  const urls = peerUrls(cli);
  const isLearner = cli.flags.is('learner');
  const answer = expectAnswer(yield* cli.client().call({ type: 'memberAdd', request: { peerUrls: urls, isLearner } }));
  const { member, members, header } = answer;
  if (cli.format === 'json') return cli.line(toJson(MEMBER_ADD_RESPONSE, answer, { hexIds: cli.flags.is('hex') }));
  const simple = () => {
    cli.line(`Member ${memberText(member.id)} added ${isLearner ? 'as learner ' : ''}to cluster ${memberText(header.clusterId)}`);
    const list = members.flatMap((each) =>
      each.peerUrls.map((url) => `${each.id === member.id ? name : textOfBytes(each.name)}=${textOfBytes(url)}`),
    );
    const settings = {
      NAME: name,
      INITIAL_CLUSTER: list.join(','),
      INITIAL_ADVERTISE_PEER_URLS: urls.join(','),
      INITIAL_CLUSTER_STATE: 'existing',
    };
    cli.line('');
    for (const [key, value] of Object.entries(settings)) cli.line(bytesOfText(`ETCD_${key}="${value}"`));
  };
  print(cli, { schema: MEMBER_ADD_RESPONSE, simple }, answer);
}

/** What is said of one member, and the members in other formats. */
function sayMember(cli: Cli, answer: MembersResponse, id: bigint, what: string): void {
  if (cli.format === 'json') return cli.line(toJson(MEMBERS_RESPONSE, answer, { hexIds: cli.flags.is('hex') }));
  const simple = () => cli.line(`Member ${memberText(id)} ${what} cluster ${memberText(answer.header.clusterId)}`);
  print(cli, { schema: MEMBERS_RESPONSE, simple }, answer);
}

export function* remove(cli: Cli): Task<void> {
  const id = memberId(cli);
  sayMember(cli, expectAnswer(yield* cli.client().call({ type: 'memberRemove', request: { id } })), id, 'removed from');
}

export function* update(cli: Cli): Task<void> {
  const id = memberId(cli);
  const request = { id, peerUrls: peerUrls(cli) };
  sayMember(cli, expectAnswer(yield* cli.client().call({ type: 'memberUpdate', request })), id, 'updated in');
}

export function* promote(cli: Cli): Task<void> {
  const id = memberId(cli);
  sayMember(cli, expectAnswer(yield* cli.client().call({ type: 'memberPromote', request: { id } })), id, 'promoted in');
}

export function* list(cli: Cli): Task<void> {
  const linearizable = cli.flags.text('consistency') !== 's';
  const answer = expectAnswer(yield* cli.client().call({ type: 'memberList', request: { linearizable } }));
  if (cli.format === 'json') return cli.line(toJson(MEMBERS_RESPONSE, answer, { hexIds: cli.flags.is('hex') }));
  if (cli.format === 'fields') return listFields(cli, answer);
  if (cli.format === 'protobuf') return print(cli, { schema: MEMBERS_RESPONSE, simple: () => {} }, answer);
  printRows(cli, ['ID', 'status', 'name', 'peer addrs', 'client addrs', 'is learner'], answer.members.map(memberRow));
}

function memberRow({ id, name, peerUrls: peers, clientUrls, isLearner }: Member): readonly string[] {
  const texts = [name, peers.join(','), clientUrls.join(',')].map(textOfBytes);
  return [id.toString(16), name === '' ? 'unstarted' : 'started', ...texts, String(isLearner)];
}

function listFields(cli: Cli, { header, members }: MembersResponse): void {
  headerFields(cli, header);
  for (const { id, name, peerUrls: peers, clientUrls, isLearner } of members) {
    field(cli, 'ID', id);
    field(cli, 'Name', quoted(name));
    for (const url of peers) field(cli, 'PeerURL', quoted(url));
    for (const url of clientUrls) field(cli, 'ClientURL', quoted(url));
    field(cli, 'IsLearner', isLearner);
    cli.line('');
  }
}
