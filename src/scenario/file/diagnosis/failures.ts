/** Explains a failed expectation, or a step that could not be taken, and names the usual remedy. */
import { type Frame, leaderOf } from '#sim';
import { messageNameOf, messageTypeOf } from '../../condition/message-names.ts';
import type { Claim } from '../expect.ts';
import { writeNode, writeTime } from '../line.ts';
import type { Action, FileStep } from '../read.ts';
import type { Diagnosis } from '../run-result.ts';
import type { Trouble } from '../run-state.ts';
import { describeActual, type RunState, shortened } from './actual.ts';
import { actionText, isAbsence, latestWrite, type Mention } from './step-review.ts';
import { inBothLanguages, type Phrase } from './text/index.ts';

const hint = (phrase: Phrase | undefined): Diagnosis => (phrase === undefined ? {} : { hint: inBothLanguages(phrase) });

/** `hasWaited`: the run has moved on since the expectation was first checked. */
export function diagnoseExpectation(action: Action & { type: 'expect' }, text: string, hasWaited: boolean, state: RunState): Diagnosis {
  const { claim, by, throughout } = action;
  const actual = describeActual(claim, state);
  if (claim.subject?.keyword === 'no' && (!throughout || !hasWaited)) return { actual, ...hint((words) => words.staysLeader) };
  const withNothing = text.replace(/=\s*(?:none|null|nil|empty|undefined) on /, '= nothing on ');
  if (withNothing !== text) return { actual, ...hint((words) => words.absentKey(withNothing)) };
  if (claim.explain !== undefined || isAbsence(claim) || (throughout && hasWaited)) return { actual };
  const obstacle = obstacleTo(claim, state.frame);
  if (obstacle !== undefined) return { actual, ...hint(obstacle) };
  if (throughout) return { actual, ...hint((words) => words.waitFirst(text.replace(/for(?=\s+\S+$)/, 'within'))) };
  return by === undefined ? { actual, ...hint((words) => words.addWithin(`${text} within 1s`)) } : { actual };
}

/** Finds a reason why waiting longer would not help. */
function obstacleTo({ subject }: Claim, frame: Frame): Phrase | undefined {
  if (subject?.node?.type === 'leader' && subject.key === undefined) return (words) => words.currentLeader;
  const write = frame.calls.findLast(({ op }) => op.type === 'put' && op.key === subject?.key);
  if (write?.result?.ok === false && write.result.reason === 'dropped') return (words) => words.droppedWrite(write.node);
  if (frame.manual !== undefined) return (words) => words.manualMode;
  const conf = leaderOf(frame)?.conf;
  if (conf === undefined || write === undefined || frame.regions !== undefined) return undefined;
  const members = [...conf.voters, ...conf.votersOutgoing, ...conf.learners];
  const outsider = frame.nodes.find(({ id, health, term }) => health === 'up' && term === 0 && !members.includes(id));
  return outsider && ((words) => words.notMember(outsider.id));
}

/** `step` is undefined if the trouble came after the last step. `mentions` are the nodes that its action has named. */
export function diagnoseTrouble(trouble: Trouble, step: FileStep | undefined, mentions: readonly Mention[], state: RunState): Diagnosis {
  if (step === undefined) return {};
  const { moment, text } = step;
  switch (trouble.code) {
    case 'never-happened':
    case 'timed-out':
      return moment.type === 'when' ? { actual: describeActual(moment.claim, state), ...hint(obstacleTo(moment.claim, state.frame)) } : {};
    case 'nobody':
      return hint(missingRole(trouble.found, actionText(step), state.frame));
    case 'no-machine':
      return hint((words) => words.machines(state.frame.nodes.length));
    case 'no-message':
      return missingMessage(trouble.found, actionText(step), mentions, state);
    case 'passed':
      return moment.type === 'at' ? hint((words) => words.useAfter(writeTime(state.now), text.replace('at', 'after'))) : {};
    default:
      return {};
  }
}

function missingRole(role: string, action: string, frame: Frame): Phrase | undefined {
  if (role !== 'leader' && role !== 'follower') return undefined;
  if (action.startsWith('restart')) return (words) => words.nameFirst(role, 'restart chosen');
  if (role === 'follower' && frame.time > 0) {
    const followers = frame.nodes.filter(({ id, health }) => health === 'up' && id !== leaderOf(frame)?.id);
    return (words) => words.fewFollowers(followers.length);
  }
  return (words) => (frame.manual === undefined ? words.waitForLeader(`when established: ${action}`) : words.manualMode);
}

function missingMessage(type: string, action: string, mentions: readonly Mention[], { frame, now }: RunState): Diagnosis {
  const messages = frame.flights
    .filter(({ status }) => status !== 'lost')
    .map(({ message }) => `${messageNameOf(message.type)} ${message.from} -> ${message.to}`);
  const actual = inBothLanguages((words) => words.at(writeTime(now), words.inFlight(shortened([...new Set(messages)]))));
  const isAnyBehind = frame.nodes.some(({ health, applied }) => health === 'up' && applied < (leaderOf(frame)?.commit ?? 0));
  if (messageTypeOf(type) === 'MsgApp' && latestWrite(frame) && isAnyBehind) return { actual, ...hint((words) => words.agreeFirst) };
  if (type === 'copy' || frame.manual !== undefined) return { actual };
  // An expression knows names and `leader`, but no other way to choose a node.
  const [from = 0, to = 0] = mentions.map(({ ref, id }) => (ref.type === 'name' || ref.type === 'leader' ? writeNode(ref) : id));
  return { actual, ...hint((words) => words.waitForMessage(`when inflight(${from}, ${to}, "${type}") > 0: ${action}`)) };
}
