/**
 * The budget that all programs, pipes and substitutions of one command line share. It counts instead of measuring time, so a line ends at
 * the same point on every machine.
 */

/** Bytes that a line may write to pipes and expand into words. */
export const MAX_BYTES = 128 * 1024 * 1024;
/** Units of work; one unit is about the cost of matching one character against a short regular expression. */
export const MAX_WORK = 20_000_000;

/** Ends the whole command line, including any `sh -c` inside it. */
export class BudgetExceeded extends Error {}

export class Budget {
  private bytes = 0;
  private work = 0;

  spendBytes(count: number): void {
    this.bytes += count;
    this.expectRoom(0);
  }

  /** Throws unless `count` more bytes fit. A program calls it while it builds output that can be much larger than its input. */
  expectRoom(count: number): void {
    if (this.bytes + count > MAX_BYTES)
      throw new BudgetExceeded(`the command line handled more than ${MAX_BYTES >> 20} MiB and was stopped`);
  }

  spendWork(units: number): void {
    this.work += units;
    if (this.work > MAX_WORK) throw new BudgetExceeded('the command line did too much work and was stopped');
  }
}
