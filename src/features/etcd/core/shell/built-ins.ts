/** Parts of the shell that need no scope: background commands, the arguments of built-in commands, and `help`. */
import { Running, type Task } from '../server/task.ts';
import { SyntaxProblem } from './parse.ts';
import type { Program } from './world.ts';

/** Background commands of one shell that run at the same time. */
export const MAX_BACKGROUND = 256;

/** Runs a script beside the commands that it starts with `&`, until all have ended. Returns the script's exit code. */
export function* withBackground(script: Task<number>, background: Running<number>[]): Task<number> {
  const foreground = new Running(script);
  for (;;) {
    foreground.resume();
    for (const command of background) command.resume();
    background.splice(0, background.length, ...background.filter(({ result }) => result === undefined));
    if (foreground.result !== undefined && background.length === 0) return foreground.result.value;
    yield () => foreground.isReady() || background.some((command) => command.isReady());
  }
}

/** Refuses the arguments that a built-in command would otherwise ignore. */
export function checkBuiltIn([name = '', ...args]: readonly string[]): void {
  if (name === 'exit' && !/^\d+$/.test(args[0] ?? '0')) throw new SyntaxProblem(`exit: Illegal number: ${args[0]}`);
  const operand = name === 'break' || name === 'wait' ? args[0] : undefined;
  if (operand !== undefined) throw new SyntaxProblem(`${name}: ${operand} is not supported here`);
  const isOption = (arg: string) => arg.startsWith('-') && !(name === 'read' && arg === '-r');
  const option = ['read', 'export', 'unset'].includes(name) ? args.find(isOption) : undefined;
  if (option !== undefined) throw new SyntaxProblem(`${name}: option ${option} is not supported here`);
}

export function help(programs: Iterable<string>): Program {
  return function* ({ stdout }) {
    yield;
    stdout.writeLine("A small shell for etcd's guides. Run `etcdctl help` for etcd's commands.");
    stdout.writeLine('Syntax: variables, quotes, |, &&, ||, &, $(...), $((...)), if, for, while, until');
    stdout.writeLine('Built in: break exec exit export read unset wait');
    stdout.writeLine(`Programs: ${['etcdctl', 'sh', ...programs].sort().join(' ')}`);
    return 0;
  };
}
