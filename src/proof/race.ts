/**
 * Measures how soon the random search finds a violation for each broken rule, and how small the counterexample becomes. The result is a
 * Markdown table, which can be parsed again so that single rows can be renewed.
 */
import { BREAKS, type BreakId } from '#raft';
import { failureName, type SearchHit, search } from './search.ts';

export interface RaceResult {
  readonly rule: BreakId;
  /** The number of searches that found a violation, out of `searches`. */
  readonly hits: number;
  readonly searches: number;
  /** The median number of events until a violation, over all searches. It is undefined if half of them or more found nothing. */
  readonly events: number | undefined;
  /** The violated properties. Like the successful `strategies`, each is listed once, in the order of the searches. */
  readonly broken: readonly string[];
  readonly strategies: readonly string[];
  /** The number of commands in the first counterexample after minimization, or undefined if none was found. */
  readonly acts: number | undefined;
  /** The length of that counterexample's link, in characters. */
  readonly link: number | undefined;
}

/**
 * Searches once from each seed, for at most `events` events. Returns the row without `link`, which the caller fills in, and the first hit,
 * minimized.
 */
export function raceRule(
  rule: BreakId,
  seeds: readonly number[],
  events: number,
): { readonly raced: RaceResult; readonly first: SearchHit | undefined } {
  const searches = seeds.map((seed) => searchToEnd({ brokenRules: [rule], seed, events, small: false }));
  const hits = searches.filter((found) => found !== undefined);
  const firstIndex = searches.findIndex((found) => found !== undefined);
  const first = firstIndex < 0 ? undefined : searchToEnd({ brokenRules: [rule], seed: seeds[firstIndex] as number, events });
  const middle = median(searches.map((found) => found?.events ?? Number.POSITIVE_INFINITY));
  const raced = {
    rule,
    hits: hits.length,
    searches: seeds.length,
    events: middle === Number.POSITIVE_INFINITY ? undefined : middle,
    broken: [...new Set(hits.map(hitName))],
    strategies: [...new Set(hits.map(({ strategy }) => strategy))],
    acts: first && (first.minimised ?? first).scenario.acts.length,
    link: undefined,
  };
  return { raced, first };
}

export function searchToEnd(options: Parameters<typeof search>[0]): SearchHit | undefined {
  const work = search(options);
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}

export function hitName({ failure }: SearchHit): string {
  return failure === undefined ? 'reached' : failureName(failure);
}

/** Returns the median. Of an even number of values, it returns the higher of the two in the middle. */
function median(values: readonly number[]): number | undefined {
  return [...values].sort((a, b) => a - b)[values.length >>> 1];
}

/** Returns one row of the table. */
export function rowOf({ rule, hits, searches, events, broken, strategies, acts, link }: RaceResult): string {
  const cells = [
    `${rule} ${BREAKS[rule].rule}`,
    `${hits} of ${searches}`,
    events ?? '-',
    broken.join(', ') || '-',
    strategies.join(', ') || '-',
    acts ?? '-',
    link ?? '-',
  ];
  return `| ${cells.join(' | ')} |`;
}

const HEAD = ['| rule | found | events | property | strategy | acts | link |', '| --- | --- | ---: | --- | --- | ---: | ---: |'];

/** Returns the whole document: the table in the order of the rules, and a summary. */
export function raceText(rows: readonly RaceResult[], seed: number, events: number): string {
  const sorted = [...rows].sort((a, b) => (a.rule < b.rule ? -1 : 1));
  const medianOf = (of: (row: RaceResult) => number | undefined) => median(sorted.map(of).filter((value) => value !== undefined)) ?? '-';
  const always = sorted.filter((row) => row.hits === row.searches).length;
  const some = sorted.filter((row) => row.hits > 0).length;
  return [
    '# How soon a broken rule is found',
    '',
    `Made by \`npm run counterexample -- --race --seed ${seed} --events ${events} --out FILE\`. Naming rules replaces only their rows.`,
    '',
    `Each broken rule is searched for from several seeds, with at most ${events} events per search. The columns give the successful searches,`,
    'the median number of events to a violation ("-" if half or more found none), the violated properties, the successful strategies,',
    'and the commands and link length of the first run found, after minimization.',
    '',
    ...HEAD,
    ...sorted.map(rowOf),
    '',
    `${some} of ${sorted.length} rules are found, ${always} of them by every search. Medians over rules: ${medianOf((row) => row.events)} events, ` +
      `${medianOf((row) => row.acts)} acts, links of ${medianOf((row) => row.link)} characters.`,
    '',
  ].join('\n');
}

/** Reads the rows of a table that `raceText` has written. It skips the rules that no longer exist. */
export function parseRaceTable(text: string): readonly RaceResult[] {
  return text.split('\n').flatMap((line) => {
    const [, name = '', found = '', events = '', broken = '', strategies = '', acts = '', link = ''] = line
      .split('|')
      .map((cell) => cell.trim());
    const [rule = ''] = name.split(' ');
    const [, hits, searches] = /^(\d+) of (\d+)$/.exec(found) ?? [];
    if (!(rule in BREAKS) || hits === undefined) return [];
    const number = (cell: string) => (cell === '-' ? undefined : Number(cell));
    const list = (cell: string) => (cell === '-' ? [] : cell.split(', '));
    return [
      {
        rule: rule as BreakId,
        hits: Number(hits),
        searches: Number(searches),
        events: number(events),
        broken: list(broken),
        strategies: list(strategies),
        acts: number(acts),
        link: number(link),
      },
    ];
  });
}
