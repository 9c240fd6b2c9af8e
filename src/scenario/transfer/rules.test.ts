/** The rules by which `transferCommands` binds a command again, each on a small case. transfer.test.ts has random runs. */
import { describe, expect, test } from 'vitest';
import { NEW_CLUSTER } from '#sim';
import { readScenarioFile } from '../file/read.ts';
import { runScenarioFile } from '../file/run.ts';
import { runScenario } from '../run.ts';
import { mayKeepFirstLeader, withFirstLeader } from './first-leader.ts';
import { withSameMessage } from './repetition.ts';
import { transferCommands } from './transfer.ts';

function play(steps) {
  const { file } = readScenarioFile(`scenario: test\ncluster:\n  voters: 3\nsteps:\n  ${steps.join('\n  ')}\n`);
  return runScenarioFile(file);
}

const transfer = (run, change, options) => transferCommands(run, { ...run.scenario.cluster, ...change }, options);

describe('the corresponding message', () => {
  /** Reads flights such as `MsgApp 1>2` or `MsgApp 1>2 lost`, and numbers them from `firstId`. */
  function frameWith(flights, firstId) {
    const read = (text, position) => {
      const [type, from, to, status = 'flying'] = text.split(/[ >]/);
      return { id: firstId + position, status, message: { type, from: Number(from), to: Number(to) } };
    };
    return { flights: flights.map(read) };
  }

  const APPEND = 'MsgApp 1>2';

  // The ids are 1, 2, … in the original run, and 11, 12, … in the changed run.
  test.each([
    ['has the same type', [APPEND], 1, ['MsgHeartbeat 1>2', APPEND], 12],
    ['has the same sender', [APPEND], 1, ['MsgApp 3>2', APPEND], 12],
    ['has the same receiver', [APPEND], 1, ['MsgApp 1>3', APPEND], 12],
    ['is the first for the first', [APPEND, APPEND, APPEND], 1, [APPEND, APPEND, APPEND], 11],
    ['is the second for the second', [APPEND, APPEND, APPEND], 2, [APPEND, APPEND, APPEND], 12],
    ['is counted only among similar messages', ['MsgApp 1>3', APPEND, APPEND], 3, [APPEND, APPEND, APPEND], 12],
    ['is counted without the original’s lost messages', [`${APPEND} lost`, APPEND], 2, [APPEND, APPEND], 11],
    ['is never a lost message', [APPEND], 1, [`${APPEND} lost`, APPEND], 12],
    ['is missing if there are too few', [APPEND, APPEND], 2, [APPEND], undefined],
    ['is missing if none is similar', [APPEND], 1, ['MsgApp 2>1'], undefined],
    ['is missing if the original had none', [APPEND], 2, [APPEND, APPEND], undefined],
  ])('%s', (_name, original, message, changed, expected) => {
    const bound = withSameMessage({ type: 'drop', message }, frameWith(original, 1), frameWith(changed, 11));
    expect(bound).toEqual(expected && { type: 'drop', message: expected });
  });

  test.each([1, 2, 3])('of three vote requests, the one of term %i is dropped in a larger cluster too', (term) => {
    const requestsIn = ({ flights }) => flights.filter(({ message }) => message.type === 'MsgVote' && message.to === 2);
    const { scenario, frames } = play(['manual on', 'timeout 1', 'timeout 1', 'timeout 1']);
    const last = frames.at(-1);
    const drop = { after: last.number, command: { type: 'drop', message: requestsIn(last)[term - 1].id } };
    const withDrop = { ...scenario, acts: [...scenario.acts, drop] };
    const result = transfer({ scenario: withDrop, frames: runScenario(withDrop).frames }, { voters: 5 });
    const { after, command } = result.scenario.acts.at(-1);
    expect(requestsIn(result.frames[after]).find(({ id }) => id === command.message).message.term).toBe(term);
  });
});

describe('what becomes of a command', () => {
  const ELECTION = ['manual on', 'timeout 1'];

  test.each([
    ['is repeated', ['deliver MsgVote 1 -> 2'], { voters: 5 }, {}, ['given']],
    [
      'has no such message, and the next is given',
      ['deliver MsgVote 1 -> 2', 'crash 3'],
      { preVote: true },
      {},
      ['no-such-message', 'given'],
    ],
    ['is left out, and the next is given', ['crash 2', 'crash 3'], {}, { without: 2 }, ['left-out', 'given']],
    ['stays in the run without effect', ['crash 2', 'restart 2'], {}, { without: 2 }, ['left-out', 'given node-is-up']],
  ])('it %s', (_name, steps, change, options, expected) => {
    const { commands, scenario } = transfer(play([...ELECTION, ...steps]), change, options);
    const fateOf = ({ isGiven, notRepeated }) => [isGiven && 'given', notRepeated].filter(Boolean).join(' ');
    expect(commands.slice(ELECTION.length).map(fateOf)).toEqual(expected);
    expect(scenario.acts).toHaveLength(commands.filter(({ isGiven }) => isGiven).length);
  });
});

describe('the first leader', () => {
  test.each([
    [{ preVote: true }, true],
    [{ voters: 4 }, true],
    [{ algorithm: 'paper' }, true],
    [{ algorithm: 'paper', change: 'vote-twice' }, true],
    [{ brokenRules: ['M04'] }, false],
    [{ latency: 20_000 }, false],
    [{ electionSpread: 5 }, false],
    [{ firstTimeouts: [150] }, false],
    [{ regions: [{}] }, false],
  ])('may be kept under the change %j: %s', (change, isKept) => {
    expect(mayKeepFirstLeader(NEW_CLUSTER, { ...NEW_CLUSTER, ...change })).toBe(isKept);
  });

  test.each([
    [{}, [299, 150, 299]],
    [{ electionSpread: 10 }, [159, 150, 159]],
    [{ electionSpread: 0 }, [150, 150, 150]],
  ])('gets the shortest timeout that a cluster with %j can draw, and the others the longest', (options, timeouts) => {
    expect(withFirstLeader({ voters: 3, electionTick: 150, ...options }, 2).firstTimeouts).toEqual(timeouts);
  });
});
