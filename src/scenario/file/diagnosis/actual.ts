/** Says what a condition found in the frame where it did not hold. */
import type { NodeId } from '#raft';
import {
  type ClusterSetup,
  type Frame,
  isThere,
  lastIdOf,
  leaderOf,
  type NodeView,
  nodeOf,
  regionSetup,
  roleOf,
  type VirtualTime,
} from '#sim';
import { establishedLeader } from '../../condition/leaders.ts';
import { allViolations } from '../../condition/regions.ts';
import { type Claim, isRegional, lacksRegion, type Observation, type Subject } from '../expect.ts';
import { writeNode, writeTime } from '../line.ts';
import type { Bilingual } from '../problem.ts';
import { writeText } from '../write.ts';
import type { DiagnosisWords } from './text/en.ts';
import { inBothLanguages } from './text/index.ts';

/** A file's run at the moment of a failure. */
export interface RunState extends Observation {
  /** Later than the frame if a wait ended between two events. */
  readonly now: VirtualTime;
  readonly frames: readonly Frame[];
  readonly cluster: ClusterSetup;
}

/** A longer list of requests or messages is cut off. */
const MOST_LISTED = 6;
const LONGEST_OUTPUT = 200;

export function shortened(items: readonly string[]): readonly string[] {
  return items.length > MOST_LISTED ? [...items.slice(0, MOST_LISTED), '…'] : items;
}

export function describeActual(claim: Claim, state: RunState): Bilingual {
  if (lacksRegion(claim, state)) return inBothLanguages((words) => words.at(writeTime(state.now), words.noRegion(state.region)));
  const aboutLogs = claim.explain?.(state.frame, state.who, state.cluster);
  if (aboutLogs !== undefined) return aboutLogs;
  const node = claim.subject?.node;
  return inBothLanguages((words) => {
    const named = node === undefined || node.type === 'id' ? [] : [words.named(writeNode(node), state.who(node))];
    const clauses = new Set([...clausesOf(claim, state, words), ...named]);
    const found = words.clauses([...clauses]) || words.isFalse;
    const { keyword = 'expression' } = claim.subject ?? {};
    return words.at(writeTime(state.now), keyword === 'expression' ? found : withRegion(found, keyword, state, words));
  });
}

/** Names the region in which `word` was looked up, if the cluster has regions. */
function withRegion(found: string, word: string, state: RunState, words: DiagnosisWords): string {
  return state.frame.regions !== undefined && isRegional(word, state) ? words.inRegion(state.region, found) : found;
}

function clausesOf(claim: Claim, state: RunState, words: DiagnosisWords): readonly string[] {
  const { frame, frames, who } = state;
  const { keyword, node, key = '', operands = [] }: Subject = claim.subject ?? { keyword: '' };
  const absent = absentNodes(state, words);
  const counter = (name: keyof DiagnosisWords['counter']): readonly string[] =>
    valuesOf(frame, words, words.counter[name], (each) => `${name === 'last' ? lastIdOf(each.log).index : each[name]}`);
  switch (keyword) {
    case 'leader':
    case 'established':
    case 'no':
      return [...leaders(frame, words, keyword === 'established'), ...absent];
    case 'node': {
      const found = node && nodeOf(frame.nodes, who(node));
      return found === undefined ? [] : [words.role(found.id, roleOf(found), found.term)];
    }
    case 'value':
      return [...valuesOf(frame, words, writeText(key), ({ pairs }) => writtenValue(pairs.get(key))), ...absent];
    case 'committed':
      return [...counter('commit'), ...absent];
    case 'term':
    case 'applied':
      return [...counter(keyword), ...absent];
    case 'agreed':
      return [...counter('applied'), ...counter('last'), ...absent];
    case 'safe':
    case 'violation':
      return [words.violated([...new Set(allViolations(frame).map(({ property }) => property))])];
    case 'answered': {
      const waiting = (claim.requests?.(frame) ?? []).filter(({ status }) => status !== 'answered');
      return waiting.length === 0 ? [words.noRequest] : shortened(waiting.map((each) => words.unanswered(each.call, each.node)));
    }
    case 'printed':
      return [words.printed(latestOutput(frames))];
    default: {
      const valueOfName = (name: string): number => who({ type: 'name', name, asNumber: true });
      return operands.map(({ text, value }) =>
        withRegion(words.operand(text, JSON.stringify(value(frame, valueOfName))), text, state, words),
      );
    }
  }
}

function writtenValue(value: string | undefined): string | undefined {
  return value === undefined ? undefined : writeText(value);
}

/** Groups the running nodes by their value. */
function valuesOf(frame: Frame, words: DiagnosisWords, name: string, read: (node: NodeView) => string | undefined): readonly string[] {
  const groups = new Map<string | undefined, readonly NodeId[]>();
  for (const node of frame.nodes.filter(({ health }) => health === 'up')) {
    const value = read(node);
    groups.set(value, [...(groups.get(value) ?? []), node.id]);
  }
  return [...groups].map(([value, ids]) => words.value(name, value, ids));
}

function absentNodes({ frame: { nodes, keys }, cluster, region }: RunState, words: DiagnosisWords): readonly string[] {
  const setup = regionSetup(cluster, region, keys);
  const reasonOf = (node: NodeView): string => (!isThere(node, setup) ? 'noReplica' : roleOf(node) === 'off' ? 'notStarted' : 'down');
  const absent = Map.groupBy(
    nodes.filter(({ health }) => health !== 'up'),
    reasonOf,
  );
  return (['down', 'notStarted', 'noReplica'] as const).flatMap((reason) => {
    const ids = absent.get(reason)?.map(({ id }) => id);
    return ids === undefined ? [] : reason === 'noReplica' ? words.noReplica(ids, region) : words[reason](ids);
  });
}

function leaders(frame: Frame, words: DiagnosisWords, mustBeEstablished: boolean): readonly string[] {
  const newest = leaderOf(frame);
  if (newest === undefined) return [words.noLeader];
  const clauses = frame.nodes.filter((node) => roleOf(node) === 'leader').map(({ id, term }) => words.role(id, 'leader', term));
  return mustBeEstablished && establishedLeader(frame) !== newest.id ? [...clauses, words.notEstablished(newest.id)] : clauses;
}

function latestOutput(frames: readonly Frame[]): string | undefined {
  const outputOf = ({ facts }: Frame): string => facts.map((fact) => (fact.type === 'Printed' ? fact.text : '')).join('');
  const latest = frames.findLast((frame) => outputOf(frame) !== '');
  return latest && JSON.stringify(outputOf(latest).trim().slice(0, LONGEST_OUTPUT));
}
