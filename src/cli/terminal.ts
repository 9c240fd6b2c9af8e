/** Where a command writes: results to standard output, errors and progress to standard error. */

export interface Terminal {
  readonly say: (text: string) => void;
  readonly complain: (text: string) => void;
  /** Replaces the progress line; an empty text removes it. Absent where output is not read by a person. */
  readonly progress?: (text: string) => void;
  /** Returns what the user types to start a command. Default: `npm run NAME --`. */
  readonly programName?: (command: string) => string;
}

interface Stream {
  write(text: string): unknown;
  readonly isTTY?: boolean;
  readonly columns?: number;
}

const ERASE_LINE = '\r\x1b[K';
/** Milliseconds between two updates of the progress line. */
const PROGRESS_INTERVAL = 100;

/** Shows progress only if `errors` is a terminal, so that pipes and CI logs get the results alone. */
export function createTerminal(
  output: Stream = process.stdout,
  errors: Stream = process.stderr,
  now: () => number = () => performance.now(),
): Terminal {
  /** When the visible progress line was written; undefined if there is none. */
  let shownAt: number | undefined;
  const erase = (): void => {
    if (shownAt !== undefined) errors.write(ERASE_LINE);
    shownAt = undefined;
  };
  const printer = (stream: Stream) => (text: string) => {
    erase();
    stream.write(`${text}\n`);
  };
  const progress = (text: string): void => {
    if (text === '') return erase();
    if (shownAt !== undefined && now() - shownAt < PROGRESS_INTERVAL) return;
    shownAt = now();
    // A line that wraps could not be erased.
    errors.write(ERASE_LINE + text.slice(0, (errors.columns || 80) - 1));
  };
  return { say: printer(output), complain: printer(errors), ...(errors.isTTY === true && { progress }) };
}

/** Returns the terminal of this process. A reader that stops early (`| head`) does not cause an error. */
export function processTerminal(): Terminal {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  return createTerminal();
}

/** Text from logs and programs must not control the terminal. */
export const printable = (text: string): string => text.replace(/(?!\n)\p{Cc}/gu, ' ');
