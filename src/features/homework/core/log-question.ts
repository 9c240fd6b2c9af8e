/** Generates a question about given logs from a seed. Students' results depend on it: golden.test.ts pins what each seed gives. */
import { type Index, type NodeId, Random } from '#raft';
import { electableOf, fateOf, logsOfTerms, possibilityOf, withStatedTerms } from '#scenario';
import type { GivenLogs } from '#sim';
import type { LogsItem } from './format.ts';
import { logsOfRun, shuffled, type TermLogs } from './real-logs.ts';
import { repairSteps } from './repair.ts';

export const FATES = ['safe', 'open', 'lost'] as const;
export const POSSIBILITIES = ['possible', 'impossible'] as const;

export type LogQuestion = { readonly logs: GivenLogs } & (
  | { readonly kind: 'electable'; readonly answer: string }
  | { readonly kind: 'entry'; readonly answer: (typeof FATES)[number]; readonly node: NodeId; readonly index: Index }
  /** `answer`: the number of rejections until the log of the follower `node` matches. One row is the leader. */
  | { readonly kind: 'repair'; readonly answer: string; readonly node: NodeId; readonly leader: NodeId }
  | { readonly kind: 'possible'; readonly answer: (typeof POSSIBILITIES)[number] }
);

export type QuestionSpec = Pick<LogsItem, 'question' | 'nodes' | 'generator'>;

/** Runs to try. A few suffice; the bound turns a bug into an error instead of a hang. */
const MOST_RUNS = 1_000;

/** The answers that generator 2 draws for entry questions. `trap`: on a majority, and open. That is a third of the entries on a majority. */
const ENTRY_DRAWS = ['safe', 'safe', 'safe', 'safe', 'trap', 'trap', 'open', 'lost', 'lost'] as const;

/** Printed series from this number on use generator 2. Lower ones keep the variants that they were printed with. */
export const NEW_SERIES = 10_000;

/** The answer to "Who can win?", as it is stored: node ids in ascending order. */
export function nodesAnswer(nodes: readonly NodeId[]): string {
  return nodes.toSorted((a, b) => a - b).join(' ');
}

export function generateQuestion({ question: kind, nodes, generator }: QuestionSpec, seed: number): LogQuestion {
  const random = new Random(seed);
  // The answer is drawn first, so that its frequency does not depend on the logs that runs produce.
  const draws = generator === 2 ? ENTRY_DRAWS : FATES;
  const fate = draws[random.below(draws.length)] ?? 'open';
  const isPossible = random.below(2) === 0;
  const ask = (terms: TermLogs): LogQuestion | undefined => {
    if (kind === 'repair') return repairQuestion(rowsOf(terms), random);
    if (kind === 'possible') return isPossible ? possibleQuestion(terms) : impossibleQuestion(terms, random);
    const down = nodes > 3 && random.below(3) === 0 ? 1 + random.below(nodes) : 0;
    if (kind === 'electable') return electableQuestion(rowsOf(terms, down));
    return fate === 'trap' ? trapQuestion(terms, down, random) : entryQuestion(rowsOf(terms, down), fate, random);
  };
  for (let runs = 0; runs < MOST_RUNS; runs++) {
    for (const terms of logsOfRun(nodes, random)) {
      const question = isVaried(terms) ? ask(terms) : undefined;
      if (question !== undefined) return question;
    }
  }
  throw new Error(`No ${kind} question with ${nodes} nodes was found for seed ${seed}.`);
}

/** Three terms, no empty log, and most logs differ. */
function isVaried(terms: TermLogs): boolean {
  const logs = new Set(terms.map((log) => log.join()));
  return new Set(terms.flat()).size >= 3 && !logs.has('') && logs.size >= Math.min(terms.length, 4);
}

function rowsOf(terms: TermLogs, down: NodeId = 0): GivenLogs {
  return logsOfTerms(terms).map((row, at) => ({ ...row, down: at + 1 === down }));
}

/** Only logs on which "the longest logs win" gives a wrong answer. */
function electableQuestion(logs: GivenLogs): LogQuestion | undefined {
  const winners = electableOf(logs);
  const shortest = Math.min(...winners.map((node) => logs[node - 1]?.entries.length ?? 0));
  const longerLoses = logs.some(({ entries, down }, at) => !down && !winners.includes(at + 1) && entries.length >= shortest);
  return longerLoses ? { kind: 'electable', logs, answer: nodesAnswer(winners) } : undefined;
}

/** Asks about an entry that some running node lacks. */
function entryQuestion(logs: GivenLogs, answer: (typeof FATES)[number], random: Random): LogQuestion | undefined {
  const cells = logs.flatMap(({ entries, down }, at) => (down ? [] : entries.map(({ term }, i) => ({ node: at + 1, index: i + 1, term }))));
  const fitting = cells.filter(
    ({ node, index, term }) =>
      logs.some(({ entries, down }) => !down && entries[index - 1]?.term !== term) && fateOf(logs, node, index).verdict === answer,
  );
  const cell = fitting.length === 0 ? undefined : fitting[random.below(fitting.length)];
  return cell && { kind: 'entry', logs, answer, node: cell.node, index: cell.index };
}

/**
 * Continues a real state as in Figure 8 (c): a node wins an election, and copies an entry of an earlier term to a majority.
 * Asks about that entry if another node can still overwrite it.
 */
function trapQuestion(terms: TermLogs, down: NodeId, random: Random): LogQuestion | undefined {
  const order = shuffled(terms.length, random);
  const traps = electableOf(rowsOf(terms, down)).flatMap((leader) =>
    (terms[leader - 1] ?? []).flatMap((term, at, log): readonly LogQuestion[] => {
      const lacking = order.filter((node) => terms[node - 1]?.[at] !== term);
      const reached = lacking.slice(0, Math.max(0, lacking.length - (terms.length - 1) / 2));
      const after = terms.map((own, i) => (reached.includes(i + 1) ? log.slice(0, at + 1) : own));
      const logs = rowsOf(after, down).map((row) => ({ ...row, term: row.term + 1 }));
      const isTrap = isVaried(after) && fateOf(logs, leader, at + 1).verdict === 'open';
      return isTrap ? [{ kind: 'entry', logs, answer: 'open', node: leader, index: at + 1 }] : [];
    }),
  );
  return traps.length === 0 ? undefined : traps[random.below(traps.length)];
}

/** A node that can win has just won. The follower has entries that conflict, so counting the missing ones gives a wrong answer. */
function repairQuestion(rows: GivenLogs, random: Random): LogQuestion | undefined {
  const pairs = electableOf(rows).flatMap((leader) =>
    rows.map((_, at) => ({ leader, node: at + 1, steps: repairSteps(rows, leader, at + 1) })),
  );
  const fitting = pairs.filter(
    ({ steps }) => steps.length > 2 && steps.some(({ ownTerm, isAccepted }) => !isAccepted && ownTerm !== undefined),
  );
  const pair = fitting.length === 0 ? undefined : fitting[random.below(fitting.length)];
  if (pair === undefined) return undefined;
  const { leader, node, steps } = pair;
  const logs = rows.map((row, at) => ({
    ...row,
    term: row.term + 1,
    ...(at + 1 === leader && { leader: { nextIndex: {}, matchIndex: {} } }),
  }));
  return { kind: 'repair', logs, leader, node, answer: `${steps.length - 1}` };
}

function possibleQuestion(terms: TermLogs): LogQuestion | undefined {
  const logs = rowsOf(terms);
  return possibilityOf(withStatedTerms(logs)).verdict === 'possible' ? { kind: 'possible', logs, answer: 'possible' } : undefined;
}

/** Changes the term of one entry of a real state. Terms still rise along each log, so that the flaw is not obvious. */
function impossibleQuestion(terms: TermLogs, random: Random): LogQuestion | undefined {
  const highest = Math.max(...terms.flat());
  for (const node of shuffled(terms.length, random)) {
    const log = terms[node - 1] ?? [];
    const at = random.below(log.length);
    const [least, most] = [log[at - 1] ?? 1, log[at + 1] ?? highest];
    const logs = rowsOf(terms.with(node - 1, log.with(at, least + random.below(most - least + 1))));
    if (possibilityOf(withStatedTerms(logs)).verdict !== 'impossible') continue;
    // The default terms select the variant, as they always have. The question shows no terms, so its key leaves them free.
    return { kind: 'possible', logs, answer: possibilityOf(logs).verdict === 'possible' ? 'possible' : 'impossible' };
  }
  return undefined;
}

/** An endless series of different variants, for printing. */
export function* seriesOf(spec: QuestionSpec, series: number): Generator<LogQuestion, never> {
  const random = new Random(series);
  const seen = new Set<string>();
  for (;;) {
    const question = generateQuestion(series < NEW_SERIES ? spec : { ...spec, generator: 2 }, random.next());
    const logs = JSON.stringify(question.logs);
    if (!seen.has(logs)) yield question;
    seen.add(logs);
  }
}
