/** Suggests what an unknown word stands for: its name in other tools, or the one known word that it is a typing error of. */

/** By normalised word. A synonym is suggested only where its target is allowed. */
const SYNONYMS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    kill: 'crash',
    stop: 'crash',
    fail: 'crash',
    reboot: 'restart',
    recover: 'restart',
    freeze: 'pause',
    unpause: 'resume',
    unhold: 'release',
    sleep: 'wait',
    assert: 'expect',
    set: 'put',
    write: 'put',
    read: 'get',
    del: 'delete',
    disconnect: 'cut',
    connect: 'heal',
    reconnect: 'heal',
    heartbeat: 'timeout',
    addnode: 'add-machine',
    steadywrites: 'write-every',
    name: 'scenario',
    every: 'all',
    everyone: 'all',
    everybody: 'all',
    each: 'all',
    others: 'rest',
    master: 'leader',
    primary: 'leader',
    now: 'time',
    record: 'measure',
    trials: 'runs',
    run: 'runs',
    variants: 'compare',
    nodes: 'voters',
    members: 'voters',
    servers: 'voters',
    delay: 'latency',
    electiontimeout: 'electionTick',
    heartbeatinterval: 'heartbeatTick',
  }),
);

/** Words of at least this length may have two errors. */
const LONG_WORD = 9;
const LONGEST_WORD = 40;

/** Returns undefined unless one known word is clearly the most likely. */
export function meantBy(word: string, known: readonly string[]): string | undefined {
  if (word.length > LONGEST_WORD || known.includes(word)) return undefined;
  const typed = normalised(word);
  const synonym = SYNONYMS.get(typed);
  if (synonym !== undefined) return known.includes(synonym) ? synonym : undefined;
  const candidates = known.flatMap((name) => {
    const target = normalised(name);
    const distance = editDistance(typed, target);
    return distance <= (typed.length >= LONG_WORD ? 2 : 1) && isPlausible(typed, target) ? [{ name, distance }] : [];
  });
  const [best, second] = candidates.sort((a, b) => a.distance - b.distance);
  return best?.distance === second?.distance ? undefined : best?.name;
}

/** Returns the known word that two words stand for, as `deliver all` stands for `deliver-all`. */
export function meantByPair(first: string, second: string, known: readonly string[]): string | undefined {
  const joined = normalised(first + second);
  return known.find((name) => normalised(name) === joined || name === SYNONYMS.get(joined));
}

/** `pre-vote`, `pre_vote` and `preVote` are one word. */
function normalised(word: string): string {
  return word.toLowerCase().replace(/[-_ ]/g, '');
}

/** Changing the first letter, or any letter of a very short word, usually gives a different word: `relay`, `cat`. */
function isPlausible(typed: string, target: string): boolean {
  const isSwap = [...typed].sort().join() === [...target].sort().join();
  return isSwap || (typed[0] === target[0] && typed.length > 3);
}

/** Counts insertions, deletions, substitutions and swaps of neighbours (optimal string alignment). */
export function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  const cell = (i: number, j: number): number => rows[i]?.[j] ?? Number.POSITIVE_INFINITY;
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    rows.push(row);
    for (let j = 1; j <= b.length; j++) {
      const swap = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? cell(i - 2, j - 2) + 1 : Number.POSITIVE_INFINITY;
      row.push(Math.min(cell(i - 1, j) + 1, cell(i, j - 1) + 1, cell(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1), swap));
    }
  }
  return cell(a.length, b.length);
}
