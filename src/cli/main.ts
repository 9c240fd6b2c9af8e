/** Dispatches to a subcommand. Each one is loaded only when it is needed, so that a short command starts quickly. */
import { type CommandSpec, columns, helpText } from './command.ts';
import { processTerminal, type Terminal } from './terminal.ts';
import { shareOfThread } from './threads.ts';

/** The settings that differ between the installed package and a checkout. */
export interface Installation {
  /** URL of the running bundle. Worker threads start from it too. */
  readonly entry: string;
  /** The folder that contains `dist/` and `LICENSE`. */
  readonly root: string;
  readonly programName?: Terminal['programName'];
  /** Returns the paths that `transcripts` runs when none is given. The package has none. */
  readonly defaultTranscripts?: () => readonly string[];
}

export interface Subcommand {
  readonly spec: CommandSpec;
  readonly run: (args: readonly string[], terminal: Terminal, installation: Installation) => Promise<number>;
  /** Does the work of one worker thread. Absent if the command starts none. */
  readonly runThread?: () => Promise<void>;
}

export const SUBCOMMANDS: ReadonlyMap<string, () => Promise<{ readonly COMMAND: Subcommand }>> = new Map([
  ['serve', () => import('./serve.ts')],
  ['site', () => import('./site.ts')],
  ['scenario', () => import('./scenario.ts')],
  ['experiment', () => import('./experiment.ts')],
  ['grade', () => import('./grade.ts')],
  ['logs', () => import('./logs.ts')],
  ['wal', () => import('./wal.ts')],
  ['chaos', () => import('./chaos.ts')],
  ['counterexample', () => import('./counterexample.ts')],
  ['own', () => import('./own.ts')],
  ['transcripts', () => import('./transcripts.ts')],
]);

/** Runs the command line and returns its exit code. Without a subcommand it serves the page. */
export async function dispatch(args: readonly string[], terminal: Terminal, installation: Installation): Promise<number> {
  const [first = '-', ...rest] = args;
  const hasName = !first.startsWith('-');
  if (!hasName && (args.includes('--help') || args.includes('-h'))) {
    terminal.say(await overview(terminal));
    return 0;
  }
  const load = SUBCOMMANDS.get(hasName ? first : 'serve');
  if (load === undefined) {
    terminal.complain(`Unknown command '${first}'.\n\n${await overview(terminal)}`);
    return 2;
  }
  return (await load()).COMMAND.run(hasName ? rest : args, terminal, installation);
}

async function overview(terminal: Terminal): Promise<string> {
  const specs = await Promise.all([...SUBCOMMANDS.values()].map(async (load) => (await load()).COMMAND.spec));
  return [
    'flotilla [COMMAND] [options]',
    columns(specs.map(({ name, summary }) => [name, summary])),
    '`flotilla COMMAND --help` describes a command. The default command is serve:',
    ...specs.filter(({ name }) => name === 'serve').map((spec) => helpText(spec, terminal)),
  ].join('\n\n');
}

/** The body of an entry file, for the main thread and for worker threads. */
export async function main(installation: Installation): Promise<void> {
  const share = shareOfThread();
  if (share !== undefined) return (await SUBCOMMANDS.get(share.command)?.())?.COMMAND.runThread?.();
  const { programName } = installation;
  process.exitCode = await dispatch(process.argv.slice(2), { ...processTerminal(), ...(programName && { programName }) }, installation);
}
