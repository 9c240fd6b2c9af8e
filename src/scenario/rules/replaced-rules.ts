/** Released pairs that a better pair has replaced in the list. Their addresses still open them. */
import { ETCD, FIRST_TERM, PAPER, TIMED } from './clusters.ts';
import type { RuleDefinition } from './rule.ts';

export const REPLACED_RULES = {
  heartbeats: {
    group: 'elections',
    switches: ['ignore-heartbeats'],
    paper: '5.2',
    pair: {
      cluster: [...TIMED, 'algorithm: paper'],
      steps: [],
      versus: 'change ignore-heartbeats',
      harm: [92, 114],
      subject: { node: 1 },
    },
  },
  'higher-term': {
    group: 'elections',
    switches: ['ignore-higher-term'],
    paper: '5.1',
    pair: {
      cluster: PAPER,
      logs: FIRST_TERM,
      steps: ['at 20ms: partition 1 | 2 3', 'campaign 2', 'at 60ms: put x = 1 at 2', 'at 90ms: heal-all', 'at 200ms: put x = 2 at 1'],
      versus: 'change ignore-higher-term',
      harm: [55, 79],
      subject: { node: 1, index: 1 },
    },
  },
  'follower-commit': {
    group: 'logs',
    switches: ['M12'],
    paper: '5.3',
    pair: {
      cluster: ETCD,
      logs: ['1: 1(x=1)', '2: -', '3: -'],
      steps: ['at 10ms: filter 2 -> 1 drop MsgApp', 'campaign 2'],
      versus: 'brokenRules M12',
      harm: [21, 21],
      subject: { node: 1, index: 1 },
    },
  },
  learners: {
    group: 'members',
    switches: [],
    paper: '6',
    dissertation: '4.2.1',
    pair: {
      cluster: [...ETCD, 'voters: 3', 'learners: 1', 'heartbeatTick: 500'],
      steps: ['at 10ms: link 1 -> 4 latency 400ms', 'campaign 1', 'at 80ms: crash 3', 'put x = 1 at 1'],
      versus: 'voters 4; learners 0',
      harm: [32, 30],
      subject: { node: 4, index: 2 },
    },
  },
} as const satisfies Readonly<Record<string, RuleDefinition>>;
