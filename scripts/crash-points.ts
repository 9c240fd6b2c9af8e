/** `npm run crash-points`: crashes a write-ahead log at every operation boundary and every 8-byte cut of every write, and damages it at random. */
import { checkCrashPoints } from '#testkit/wal/check/crash-points';
import { checkDamage } from '#testkit/wal/check/damage';
import { atMost, runCommand, wholeNumber } from '../src/cli/command.ts';
import { processTerminal } from '../src/cli/terminal.ts';
import { CRASH_POINTS } from './campaign-commands.ts';

/** 300 moments with 15 damages each, some of which find no place. */
const DAMAGED_STEPS = 300;
const DAMAGES_PER_STEP = 15;

const terminal = processTerminal();
process.exitCode = await runCommand(CRASH_POINTS, process.argv.slice(2), terminal, ({ values, positionals }) => {
  atMost(2, positionals);
  const seed = wholeNumber(positionals[0] ?? '1', 'SEED', 0);
  const steps = wholeNumber(positionals[1] ?? '800', 'STEPS', 1);
  const say = values.json ? () => {} : terminal.say;

  terminal.progress?.('Damaging the log…');
  const damage = checkDamage(seed, DAMAGED_STEPS, DAMAGES_PER_STEP);
  for (const [kind, tally] of [...damage.kinds].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const { tried, refused, repaired, harmless, wrong } = tally;
    say(`${kind.padEnd(18)} ${tried} damages: ${refused} refused, ${repaired} repaired as torn, ${harmless} harmless, ${wrong} wrong`);
  }
  if (damage.first !== undefined) say(`first: ${damage.first}`);
  say(`${damage.damages} damages, ${damage.wrong} wrong`);

  terminal.progress?.(`Crashing the log in ${steps} operations…`);
  const crash = checkCrashPoints(seed, steps);
  if (crash.first !== undefined) say(`first: ${crash.first}`);
  say(`${crash.steps} operations of the log, ${crash.diskOperations} of its disk, ${crash.cuts} cuts, seed ${seed}`);
  say(`${crash.recoveries} recoveries, ${crash.lost} lost, ${crash.tornAccepted} torn accepted`);
  if (values.json) terminal.say(JSON.stringify({ seed, damage: { ...damage, kinds: Object.fromEntries(damage.kinds) }, crash }));
  return crash.lost + crash.tornAccepted + damage.wrong === 0 ? 0 : 1;
});
