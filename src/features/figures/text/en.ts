/** The labels of the figures. SVG does not wrap text, so a label has its own line breaks. */
export const FIGURES_EN = {
  machines: {
    client: 'Client',
    consensus: 'Consensus',
    log: 'Log',
    stateMachine: 'State machine',
    empty: 'empty',
    applied: 'applied',
    stored: 'only stored',
    describe: (node: number, log: string, state: string): string => `Node ${node}. Log: ${log}. State machine: ${state}.`,
  },
  properties: {
    title: 'The five properties',
    holds: '✓ holds',
    checked: (node: number): string => `✓ just checked on node ${node}`,
    violated: '✗ violated',
    statements: {
      'election-safety': 'A term has at most one leader.',
      'leader-append-only': 'A leader only adds to its log.',
      'log-matching': 'Logs that share an entry are identical up to it.',
      'leader-completeness': 'Leaders of later terms have every committed entry.',
      'state-machine-safety': 'No two nodes apply different entries at one index.',
    },
  },
  roles: {
    names: { down: 'Down', follower: 'Follower', candidate: 'Candidate', leader: 'Leader' },
    transitions: {
      start: 'starts',
      timeout: 'election\ntimeout',
      retry: 'another\ntimeout',
      win: 'majority\nof votes',
      concede: 'a leader, or\nhigher term',
      stepDown: 'higher\nterm',
    },
    describe: (node: number, role: string, term: number): string => `Node ${node}: ${role}, term ${term}.`,
    last: (node: number, cause: string): string => `The last transition was on node ${node}: ${cause}.`,
  },
  terms: {
    term: (term: number): string => `term ${term}`,
    leader: (node: number): string => `node ${node} leads`,
    phases: { election: 'election', leader: 'with a leader', none: 'waiting' },
    describe: (term: number, phase: string): string => `Term ${term}: ${phase}.`,
    time: (milliseconds: number): string => `${milliseconds} ms`,
  },
};
