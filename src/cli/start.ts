/** `npm start`: `serve` for a checkout, where the page must be built first. */
import { CommandError, type CommandSpec, messageOf, runCommand } from './command.ts';
import { SERVE, serve, serveSettings } from './serve.ts';
import { processTerminal, type Terminal } from './terminal.ts';

export const START = {
  ...SERVE,
  name: 'start',
  summary: 'Builds the page if it has changed, serves it and opens it in the browser.',
  options: { ...SERVE.options, 'no-build': { type: 'boolean', about: 'serves the existing dist/' } },
  exitCodes: { ...SERVE.exitCodes, 1: 'a bad argument, or the server cannot start' },
  usageExitCode: 1,
} as const satisfies CommandSpec;

export interface PageBuilder {
  /** Brings dist/ up to date, except for the previews for chats. */
  buildPage(terminal: Terminal): Promise<unknown>;
  /** Adds the previews to dist/, if it lacks them. */
  addPreviews(): Promise<void>;
}

export function startCommand(
  args: readonly string[],
  root: string,
  builder: PageBuilder,
  terminal: Terminal = processTerminal(),
): Promise<number> {
  return runCommand(START, args, terminal, async (parsed) => {
    const settings = serveSettings(parsed);
    if (parsed.values['no-build']) return serve(root, settings, terminal);
    await builder.buildPage(terminal).catch((error: unknown) => Promise.reject(new CommandError(messageOf(error))));
    const addPreviews = (): Promise<void> =>
      builder.addPreviews().catch((error: unknown) => terminal.complain(`The previews for chats are missing: ${messageOf(error)}.`));
    return serve(root, settings, terminal, addPreviews);
  });
}
