/** Runs what was typed: programs, one after the other or joined by pipes, each with its streams. */
import { type Bytes, bytesOfText, textOfBytes } from '../bytes.ts';
import { Running, type Task, Tasks, waitFor } from '../server/task.ts';
import { Budget, BudgetExceeded, MAX_WORK } from './budget.ts';
import { checkBuiltIn, help, MAX_BACKGROUND, withBackground } from './built-ins.ts';
import { etcdctl } from './etcdctl/etcdctl.ts';
import { whyNotRead } from './file-operands.ts';
import { Keyboard } from './keyboard.ts';
import { MACHINE_PROGRAMS } from './machine/programs.ts';
import { FileOperandError, UsageError } from './options.ts';
import { parseScript, SyntaxProblem } from './parse.ts';
import { filled, Pipe } from './pipe.ts';
import { PROGRAMS } from './programs.ts';
import type { Command, Loop, Part, Redirect, Script, Simple, Word } from './script.ts';
import { evaluate } from './sum.ts';
import type { Process, Program, Signals, World } from './world.ts';

/** Milliseconds that a program takes to start: etcdctl, and the small ones. */
const START = 30;
const SMALL_START = 2;
const NOT_FOUND = 127;
const BAD_SYNTAX = 2;
/** Rounds of one loop. */
const MOST_ROUNDS = 10_000;
/** Commands that take no time, one after another: more would hold up the world. */
const MOST_AT_ONCE = 50_000;
/** Letters of a word, once its variables are put in. */
const MOST_LETTERS = 1 << 21;
/** Programs that run inside each other, as with `sh -c` and `xargs`. */
const MAX_DEPTH = 16;
/** Work for one command, for starting a program, and for one word. */
const COMMAND_WORK = 20;
const PROGRAM_WORK = 100;
const WORD_WORK = 2;

/** Streams, variables and signals that a piece of script runs with. */
interface Scope {
  readonly world: World;
  readonly variables: Map<string, string>;
  readonly stdin: Pipe;
  readonly stdout: Pipe;
  readonly stderr: Pipe;
  readonly signals: Signals;
  readonly budget: Budget;
  readonly depth: number;
  /** The commands that `&` has started. */
  readonly background: Running<number>[];
  /** Of the command that runs, from 1. */
  line: number;
  /** The exit code of the last command. */
  last: number;
  /** A loop is to be left, or all of the script. */
  breaks: 'loop' | 'all' | undefined;
}

/** A command line under way. Its output can be taken at any time; Ctrl-C is `interrupt`. */
export class Job {
  private readonly budget = new Budget();
  readonly stdout = new Pipe(this.budget);
  readonly stderr = new Pipe(this.budget);
  readonly keyboard = new Keyboard(this.budget);
  /** Undefined while it runs; 'SIGINT': Ctrl-C has ended it. */
  exit: number | 'SIGINT' | undefined;
  /** As the line has left them. */
  readonly variables: ReadonlyMap<string, string>;
  private readonly signals: Signals = { isInterrupted: false, isCaught: false, atOnce: 0 };
  private readonly running: Running<number>;
  private isTold = false;

  /** `env`: variables that are set. `input`: undefined: standard input is `keyboard`. */
  constructor(world: World, line: string, env: ReadonlyMap<string, string>, input: Bytes | undefined) {
    const { stdout, stderr, signals, budget } = this;
    const variables = new Map(env);
    this.variables = variables;
    const scope: Scope = {
      world,
      variables,
      stdin: input === undefined ? this.keyboard : filled(input, budget),
      stdout,
      stderr,
      signals,
      budget,
      depth: 0,
      background: [],
      line: 1,
      last: 0,
      breaks: undefined,
    };
    this.running = new Running(runWithinBudget(line, scope));
  }

  /** Goes on as far as it can now. True: it has. */
  resume(): boolean {
    if (this.exit !== undefined) return false;
    const { running, signals } = this;
    signals.atOnce = 0;
    const hasMoved = running.resume();
    if (running.result !== undefined) this.exit = running.result.value;
    else if (signals.isInterrupted && !signals.isCaught) {
      running.end();
      this.exit = 'SIGINT';
    }
    return hasMoved || this.exit !== undefined;
  }

  interrupt(): void {
    this.signals.isInterrupted = true;
  }

  /** The exit code, told once. */
  takeExit(): Job['exit'] {
    const exit = this.isTold ? undefined : this.exit;
    this.isTold ||= exit !== undefined;
    return exit;
  }
}

function* runWithinBudget(line: string, scope: Scope): Task<number> {
  try {
    return yield* runLine(line, scope);
  } catch (error) {
    if (!(error instanceof BudgetExceeded)) throw error;
    scope.stderr.writeFree(`sh: ${error.message}\n`);
    return BAD_SYNTAX;
  }
}

function* runLine(line: string, scope: Scope): Task<number> {
  // The parser counts lines from the start for each command.
  scope.budget.spendWork(line.length + (line.length * line.length) / 256);
  try {
    return yield* withBackground(runScript(parseScript(line), scope), scope.background);
  } catch (error) {
    if (!(error instanceof SyntaxProblem)) throw error;
    scope.stderr.writeLine(`sh: ${error.line ?? scope.line}: ${bytesOfText(error.message)}`);
    return BAD_SYNTAX;
  }
}

function* runScript(script: Script, scope: Scope): Task<number> {
  for (const { when, isDenied, pipeline } of script) {
    if (when !== 'always' && (when === 'success') !== (scope.last === 0)) continue;
    const exit = yield* runPipeline(pipeline, scope);
    scope.last = isDenied ? Number(exit === 0) : exit;
    if (scope.breaks !== undefined) break;
  }
  return scope.last;
}

/** All parts run at once, each with the output of the one before. The last one's exit code counts. */
function* runPipeline(pipeline: readonly Command[], scope: Scope): Task<number> {
  const [only] = pipeline;
  if (pipeline.length === 1 && only !== undefined) return yield* runCommand(only, scope);
  let { stdin } = scope;
  let running: { readonly part: Running<number>; readonly stdout: Pipe }[] = [];
  for (const [i, command] of pipeline.entries()) {
    const stdout = i === pipeline.length - 1 ? scope.stdout : new Pipe(scope.budget);
    // As in a real shell each part has variables of its own.
    running.push({ part: new Running(runCommand(command, { ...scope, variables: new Map(scope.variables), stdin, stdout })), stdout });
    stdin = stdout;
  }
  let exit = 0;
  while (running.length > 0) {
    running = running.filter(({ part, stdout }) => {
      part.resume();
      if (part.result === undefined) return true;
      if (stdout === scope.stdout) exit = part.result.value;
      else stdout.close();
      return false;
    });
    const left = running;
    if (left.length > 0) yield () => left.some(({ part }) => part.isReady());
  }
  return exit;
}

function* runCommand(command: Command, outer: Scope): Task<number> {
  outer.budget.spendWork(COMMAND_WORK + outer.variables.size);
  const scope = yield* redirected(outer, command.redirects);
  const exit = yield* runKind(command, scope);
  outer.breaks = scope.breaks;
  outer.line = scope.line;
  return exit;
}

function* runKind(command: Command, scope: Scope): Task<number> {
  switch (command.type) {
    case 'simple':
      return yield* runSimple(command, scope);
    case 'while':
      return yield* runWhile(command, scope);
    case 'group':
      return yield* runScript(command.body, command.apart ? { ...scope, variables: new Map(scope.variables) } : scope);
    case 'background':
      return startBackground(command.body, scope);
    case 'for':
      return yield* runFor(command.name, yield* expandAll(command.words, scope), command.body, scope);
    case 'if':
      return yield* runIf(command.condition, command.body, command.otherwise, scope);
  }
}

function startBackground(body: Script, scope: Scope): number {
  if (scope.background.length >= MAX_BACKGROUND) throw new SyntaxProblem('Cannot fork');
  const child: Scope = { ...scope, variables: new Map(scope.variables), stdin: filled('', scope.budget), background: [] };
  scope.background.push(new Running(withBackground(runScript(body, child), child.background)));
  return 0;
}

function* runIf(condition: Script, body: Script, otherwise: Script, scope: Scope): Task<number> {
  const chosen = (yield* runScript(condition, scope)) === 0 ? body : otherwise;
  return chosen.length === 0 ? 0 : yield* runScript(chosen, scope);
}

function* runWhile({ until, condition, body }: Loop, scope: Scope): Task<number> {
  let exit = 0;
  for (let round = 0; scope.breaks === undefined; round++) {
    if (round > MOST_ROUNDS) throw new SyntaxProblem(`the loop was stopped after ${MOST_ROUNDS} rounds`);
    const isMet = (yield* runScript(condition, scope)) === 0;
    if (isMet === until) break;
    exit = yield* runScript(body, scope);
    // Every round takes time, so that no loop holds up the world.
    yield;
  }
  return afterLoop(exit, scope);
}

function afterLoop(exit: number, scope: Scope): number {
  if (scope.breaks === 'loop') scope.breaks = undefined;
  return exit;
}

function* runFor(name: string, values: readonly string[], body: Script, scope: Scope): Task<number> {
  let exit = 0;
  for (const value of values) {
    if (scope.breaks !== undefined) break;
    scope.budget.spendWork(WORD_WORK);
    scope.variables.set(name, value);
    exit = yield* runScript(body, scope);
  }
  return afterLoop(exit, scope);
}

function* redirected(scope: Scope, redirects: readonly Redirect[]): Task<Scope> {
  let { stdin, stdout, stderr } = scope;
  for (const redirect of redirects) {
    if (redirect.from === 'stdin') {
      stdin = filled(bytesOfText(yield* expandOne(redirect.text, scope)), scope.budget);
      continue;
    }
    const { from, to } = redirect;
    const target = to === 'nowhere' ? new Pipe(scope.budget) : to === 'stdout' ? stdout : stderr;
    if (from === 'stdout') stdout = target;
    else stderr = target;
  }
  return { ...scope, stdin, stdout, stderr };
}

function* runSimple({ line, assignments, words }: Simple, scope: Scope): Task<number> {
  scope.line = line;
  scope.signals.atOnce += 1;
  if (scope.signals.atOnce > MOST_AT_ONCE) throw new SyntaxProblem('Too many commands without a pause');
  const given = new Map<string, string>();
  for (const { name, value } of assignments) given.set(name, yield* expandOne(value, scope));
  const args = yield* expandAll(words, scope);
  if (args.length === 0) {
    for (const [name, value] of given) scope.variables.set(name, value);
    return 0;
  }
  checkBuiltIn(args);
  if (args[0] === 'wait') return (yield* waitFor(() => (scope.background.length === 0 ? 0 : undefined))) ?? 0;
  if (args[0] === 'read')
    return yield* read(
      args.slice(1).filter((each) => each !== '-r'),
      scope,
    );
  // The program takes the shell's place: nothing comes after it.
  if (args[0] === 'exec') scope.breaks = 'all';
  const own = args[0] === 'exec' ? args.slice(1) : args;
  return runBuiltIn(own, scope) ?? (yield* runProgram(own, new Map([...scope.variables, ...given]), scope));
}

/** `read NAME…`: the words of the next line, the last name with all that is left; fails at the end. */
function* read(names: readonly string[], { stdin, variables }: Scope): Task<number> {
  const line = yield* stdin.readLine();
  let rest = textOfBytes(line ?? '').trim();
  for (const [i, name] of names.entries()) {
    const [word = ''] = i === names.length - 1 ? [rest] : rest.split(/\s+/, 1);
    variables.set(name, word);
    rest = rest.slice(word.length).trimStart();
  }
  return line === undefined ? 1 : 0;
}

/** What the shell does itself; undefined: nothing. */
function runBuiltIn([name, ...args]: readonly string[], scope: Scope): number | undefined {
  switch (name) {
    case 'break':
      scope.breaks = 'loop';
      return 0;
    case 'exit':
      scope.breaks = 'all';
      return Number(args[0] ?? scope.last);
    case 'export':
      // All variables are given to programs; here it can only set some.
      for (const [, variable = '', value = ''] of args.map((arg) => /^(\w+)=(.*)$/s.exec(arg) ?? [])) {
        if (variable !== '') scope.variables.set(variable, value);
      }
      return 0;
    case 'unset':
      for (const variable of args) scope.variables.delete(variable);
      return 0;
    default:
      return undefined;
  }
}

function* runProgram(args: readonly string[], env: ReadonlyMap<string, string>, scope: Scope): Task<number> {
  const [name = '', ...rest] = args;
  const program = programOf(name);
  if (program === undefined) {
    scope.stderr.writeLine(`sh: ${scope.line}: ${bytesOfText(name)}: not found`);
    return NOT_FOUND;
  }
  if (scope.depth >= MAX_DEPTH) throw new BudgetExceeded('programs are nested too deeply; the command line was stopped');
  scope.budget.spendWork(PROGRAM_WORK + env.size + args.length);
  const started = scope.world.now + (program === etcdctl ? START : SMALL_START);
  yield* waitFor(() => scope.world.now >= started || undefined);
  const beside = new Tasks();
  const process: Process = {
    world: scope.world,
    args: rest,
    line: scope.line,
    env,
    stdin: scope.stdin,
    stdout: scope.stdout,
    stderr: scope.stderr,
    signals: scope.signals,
    budget: scope.budget,
    depth: scope.depth,
    beside,
    knows: (other) => programOf(other) !== undefined,
    run: (inner, added) => runProgram(inner, new Map([...env, ...added]), { ...scope, depth: scope.depth + 1 }),
  };
  const running = new Running(reportingUsage(name, program, process));
  for (;;) {
    running.resume();
    if (running.result !== undefined) return running.result.value;
    beside.resume();
    yield () => running.isReady() || beside.isReady();
  }
}

function* reportingUsage(name: string, program: Program, process: Process): Task<number> {
  try {
    return yield* program(process);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const message = error instanceof FileOperandError ? whyNotRead(process.world, error.message) : error.message;
    process.stderr.writeLine(bytesOfText(`${name}: ${message}`));
    return BAD_SYNTAX;
  }
}

/** etcd's guides start its programs from the folder that they were unpacked to, as in `./etcdctl`. */
function programOf(path: string): Program | undefined {
  const name = /\/(etcd|etcdctl|etcdutl)$/.exec(path)?.[1] ?? path;
  if (name === 'help') return help([...PROGRAMS.keys(), ...MACHINE_PROGRAMS.keys()]);
  if (name === 'etcdctl') return etcdctl;
  return name === 'sh' ? sh : (PROGRAMS.get(name) ?? MACHINE_PROGRAMS.get(name));
}

/** `sh -c TEXT`. */
function* sh({ args, env, stdin, stdout, stderr, signals, world, budget, depth }: Process): Task<number> {
  const [flag, text = ''] = args;
  if (flag !== '-c') {
    stderr.writeLine('sh: only -c is known here');
    return BAD_SYNTAX;
  }
  return yield* runLine(text, {
    world,
    variables: new Map(env),
    stdin,
    stdout,
    stderr,
    signals,
    budget,
    depth: depth + 1,
    background: [],
    line: 1,
    last: 0,
    breaks: undefined,
  });
}

// Words.

function* expandAll(words: readonly Word[], scope: Scope): Task<string[]> {
  const expanded: string[] = [];
  for (const word of words) for (const field of yield* expand(word, scope)) expanded.push(field);
  return expanded;
}

function* expandOne(word: Word, scope: Scope): Task<string> {
  let text = '';
  for (const part of word.parts) text = joined(text, yield* expandPart(part, scope));
  return text;
}

function joined(text: string, next: string): string {
  if (text.length + next.length > MOST_LETTERS) throw new SyntaxProblem('Argument list too long');
  return text + next;
}

/** What is not quoted is divided at spaces, and may be nothing at all. */
function* expand({ parts }: Word, scope: Scope): Task<readonly string[]> {
  const words: string[] = [];
  let open: string | undefined;
  for (const part of parts) {
    const value = yield* expandPart(part, scope);
    if (!('quoted' in part) || part.quoted) {
      open = joined(open ?? '', value);
      continue;
    }
    const [first = '', ...rest] = value.split(/\s+/, MAX_WORK / WORD_WORK + 2);
    scope.budget.spendWork(rest.length * WORD_WORK);
    if (first !== '') open = joined(open ?? '', first);
    for (const next of rest) {
      if (open !== undefined) words.push(open);
      open = next === '' ? undefined : next;
    }
  }
  return open === undefined ? words : [...words, open];
}

function* expandPart(part: Part, scope: Scope): Task<string> {
  const text = yield* textOfPart(part, scope);
  scope.budget.spendBytes(text.length);
  scope.budget.spendWork(1);
  return text;
}

function* textOfPart(part: Part, scope: Scope): Task<string> {
  switch (part.type) {
    case 'text':
      return part.text;
    case 'variable':
      return part.name === '?' ? String(scope.last) : scope.variables.get(part.name) || (part.fallback ?? '');
    case 'sum':
      return String(evaluate(withVariables(part.text, scope)));
    case 'output': {
      const stdout = new Pipe(scope.budget);
      yield* runScript(part.script, { ...scope, variables: new Map(scope.variables), stdout });
      return withoutFinalNewlines(textOfBytes(stdout.take()));
    }
  }
}

function withVariables(sum: string, { variables, budget }: Scope): string {
  budget.spendWork(sum.length);
  return sum.replace(/\$?([A-Za-z_]\w*)/g, (_, name: string) => {
    const value = variables.get(name) || '0';
    budget.spendWork(value.length * WORD_WORK);
    return value;
  });
}

/** A regular expression would take quadratic time on many newlines in the middle. */
function withoutFinalNewlines(text: string): string {
  let end = text.length;
  while (text[end - 1] === '\n') end -= 1;
  return text.slice(0, end);
}
