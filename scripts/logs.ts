/** `npm run logs -- --help` says what it can do. */
import { TERMINAL } from '../src/cli/command.ts';
import { logsCommand } from '../src/cli/logs.ts';

process.exitCode = await logsCommand(process.argv.slice(2), TERMINAL);
