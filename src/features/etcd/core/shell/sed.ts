/** sed on standard input: the commands `s`, `d` and `p`, each with an optional line number, `$` or `/PATTERN/` in front. */
import { bytesOfText } from '../bytes.ts';
import type { Task } from '../server/task.ts';
import { Expression, extended, literal } from './expression.ts';
import { readLines } from './lines.ts';
import { optionsOf, refuseFiles, UsageError } from './options.ts';
import type { Process } from './world.ts';

interface Command {
  readonly address: number | '$' | Expression | undefined;
  readonly action: 'd' | 'p' | { readonly expression: Expression; readonly text: string; readonly flags: string };
}

/** Longer scripts could overflow the stack of the expression that parses them. */
const MAX_SCRIPT = 65_536;

const COMMAND =
  /[\s;]*(?:(?<row>\d+|\$)|\/(?<wanted>(?:\\.|[^\\/])+)\/)?(?:(?<action>[dp])|s(?<mark>[^\w\s\\])(?<pattern>(?:\\.|(?!\k<mark>)[^\\])+)\k<mark>(?<text>(?:\\.|(?!\k<mark>)[^\\])*)\k<mark>(?<flags>[gpiI]*)) *(?:[;\n][\s;]*|$)/sy;

export function* sed(process: Process): Task<number> {
  const { args, stdout, budget } = process;
  const { given, expressions, rest } = optionsOf(args, { flags: 'nEru', valued: 'e', long: { quiet: 'n', 'regexp-extended': 'E' } });
  const script = expressions.length > 0 ? expressions.join('\n') : rest[0];
  if (script === undefined) throw new UsageError('a script is missing');
  refuseFiles(rest.slice(expressions.length > 0 ? 0 : 1));
  const commands = parse(script, given.has('E') || given.has('r'), process);
  const { lines, isOpen } = yield* readLines(process);
  // The newline after a last line that had none is written only if more output follows.
  let pending = '';
  for (const [i, line] of lines.entries()) {
    const isLast = i === lines.length - 1;
    const print = (text: string) => {
      stdout.write(pending + bytesOfText(text) + (isLast && isOpen ? '' : '\n'));
      if (isLast && isOpen) pending = '\n';
    };
    budget.spendWork(commands.length);
    const edited = edit(line, commands, (address) => address === i + 1 || (address === '$' && isLast), print);
    if (edited !== undefined && !given.has('n')) print(edited);
  }
  return 0;
}

/** Runs the script on one line; undefined if the line is deleted. */
function edit(
  input: string,
  commands: readonly Command[],
  isRow: (address: number | '$') => boolean,
  print: (text: string) => void,
): string | undefined {
  let line = input;
  for (const { address, action } of commands) {
    if (address !== undefined && !(address instanceof Expression ? address.isIn(line) : isRow(address))) continue;
    if (action === 'd') return undefined;
    const result = action === 'p' ? line : action.expression.replaced(line, action.text, action.flags.includes('g'));
    line = result ?? line;
    if (result !== undefined && (action === 'p' || action.flags.includes('p'))) print(line);
  }
  return line;
}

function parse(script: string, isExtended: boolean, { budget }: Process): readonly Command[] {
  if (script.length > MAX_SCRIPT) throw new UsageError('the script is too long');
  budget.spendWork(script.length);
  const compile = (source: string, mark: string, ignoresCase: boolean) => {
    const plain = isExtended || !/[(){}+?|]/.test(mark) ? literal(mark) : mark;
    const unescaped = source.replace(/\\(.)/gs, (found, character: string) => (character === mark ? plain : found));
    return new Expression(isExtended ? unescaped : extended(unescaped), budget, { ignoresCase });
  };
  const commands: Command[] = [];
  for (let at = 0; at < script.length; at = COMMAND.lastIndex) {
    COMMAND.lastIndex = at;
    const groups = COMMAND.exec(script)?.groups;
    if (groups === undefined) throw new UsageError(`only s/PATTERN/TEXT/, d and p are supported here, not "${script.slice(at, at + 40)}"`);
    const { row, wanted, action, mark = '', pattern = '', text = '', flags = '' } = groups;
    const rowAddress = row === undefined || row === '$' ? row : Number(row);
    commands.push({
      address: wanted === undefined ? rowAddress : compile(wanted, '/', false),
      action: action === 'd' || action === 'p' ? action : { expression: compile(pattern, mark, /i/i.test(flags)), text, flags },
    });
  }
  return commands;
}
