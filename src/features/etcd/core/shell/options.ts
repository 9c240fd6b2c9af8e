/** Command-line options of the small programs. */

/** A program was called in a way that it does not support. The shell prints the message after the program's name; the exit code is 2. */
export class UsageError extends Error {}

/** A text program was given a file, which is the message. */
export class FileOperandError extends UsageError {}

export interface OptionSpec {
  /** Letters without a value. */
  readonly flags?: string;
  /** Letters with a value, attached or as the next word. */
  readonly valued?: string;
  /** Long options and their letters; '' for one that cannot change the output here. */
  readonly long?: Readonly<Record<string, string>>;
  /** The first operand ends the options, because a command follows. */
  readonly stopsAtOperand?: boolean;
}

export interface Options {
  /** The last value of each letter that was given. */
  readonly given: ReadonlyMap<string, string>;
  /** Every value of `-e`, which can be repeated. */
  readonly expressions: readonly string[];
  readonly rest: readonly string[];
}

export function optionsOf(args: readonly string[], { flags = '', valued = '', long = {}, stopsAtOperand = false }: OptionSpec): Options {
  const given = new Map<string, string>();
  const expressions: string[] = [];
  const rest: string[] = [];
  let at = 0;
  const take = (letter: string, attached: string) => {
    const value = valued.includes(letter) ? attached || args[at++] : '';
    if (value === undefined) throw new UsageError(`option -${letter} needs a value`);
    given.set(letter, value);
    if (letter === 'e') expressions.push(value);
  };
  const takeLong = (word: string) => {
    const [, name = '', value = ''] = /^--([^=]*)=?(.*)$/s.exec(word) ?? [];
    if (!Object.hasOwn(long, name)) throw new UsageError(`option --${name} is not supported here`);
    if (long[name]) take(long[name], value);
  };
  const takeLetters = (word: string) => {
    for (let i = 1; i < word.length; i++) {
      const letter = word[i] as string;
      if (!(flags + valued).includes(letter)) throw new UsageError(`option -${letter} is not supported here`);
      take(letter, word.slice(i + 1));
      if (valued.includes(letter)) return;
    }
  };
  while (at < args.length && !(stopsAtOperand && rest.length > 0)) {
    const word = args[at++] as string;
    if (word === '--') break;
    if (word.startsWith('--')) takeLong(word);
    else if (/^-./.test(word)) takeLetters(word);
    else rest.push(word);
  }
  return { given, expressions, rest: rest.concat(args.slice(at)) };
}

/** The text programs do not read files, so the only valid file operand is `-`, standard input. */
export function refuseFiles(operands: readonly string[]): void {
  const file = operands.find((operand) => operand !== '-');
  if (file !== undefined) throw new FileOperandError(file);
}
