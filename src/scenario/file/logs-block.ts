/** The `logs:` block of a scenario file: collects its rows, and joins them with the cluster's options. */
import { type ClusterSetup, optionAgainstGiven } from '#sim';
import { type RowText, readRows } from '../given/rows.ts';
import type { FileProblem } from './problem.ts';

export class LogsBlock {
  readonly #line: number;
  readonly #rows: RowText[] = [];

  /** `line`: that of the heading. */
  constructor(line: number) {
    this.#line = line;
  }

  add(row: RowText): void {
    this.#rows.push(row);
  }

  /** The labels as steps can name them, such as `(a)`. */
  names(): readonly string[] {
    const read = readRows(this.#rows);
    return read.ok ? read.logs.flatMap(({ label }) => (label === undefined ? [] : [labelName(label)])) : [];
  }

  /** Returns the cluster with these logs, or their problems. Without the option `voters`, there is a voter for each row. */
  applyTo(cluster: ClusterSetup, namesVoters: boolean): ClusterSetup | readonly FileProblem[] {
    const read = readRows(this.#rows, this.#line);
    if (!read.ok) return read.problems;
    const given = read.logs;
    const place = { line: this.#line, column: 1 };
    const conflict = optionAgainstGiven(cluster);
    if (conflict !== undefined) return [{ ...place, code: 'logs-option', found: conflict }];
    const leader = given.findIndex((row) => row.leader !== undefined) + 1;
    if (leader > 0 && cluster.algorithm !== 'paper') return [{ ...place, code: 'leader-needs-paper', found: `${leader}` }];
    const snapshot = given.find((row) => row.snapshot !== undefined)?.snapshot;
    if (snapshot && cluster.algorithm !== 'paper') return [{ ...place, code: 'snapshots-need-paper', found: `snapshot ${snapshot}` }];
    if (namesVoters && cluster.voters > given.length) return [{ ...place, code: 'missing-row', found: `${given.length + 1}` }];
    if (namesVoters && cluster.voters < given.length) return [{ ...place, code: 'extra-row', found: `${cluster.voters}` }];
    return { ...cluster, ...(snapshot && { snapshots: true }), voters: given.length, given };
  }
}

/** Steps are read in lower case. */
export const labelName = (label: string): string => `(${label.toLowerCase()})`;
