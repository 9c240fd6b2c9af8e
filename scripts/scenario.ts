/** `npm run scenario -- --help` says what it can do. */
import { TERMINAL } from '../src/cli/command.ts';
import { scenarioCommand } from '../src/cli/scenario.ts';

process.exitCode = await scenarioCommand(process.argv.slice(2), TERMINAL);
