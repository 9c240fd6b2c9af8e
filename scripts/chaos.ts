/** `npm run chaos -- --help` says what it can do. */
import { type Campaign, chaosCommand, runsOf } from '../src/cli/chaos.ts';
import { TERMINAL } from '../src/cli/command.ts';
import { onThreads, shareOfThread, tellPieces } from '../src/cli/threads.ts';

const share = shareOfThread<Campaign>();
if (share === undefined) {
  process.exitCode = await chaosCommand(process.argv.slice(2), TERMINAL, (campaign, threads) =>
    threads === 1 ? runsOf(campaign) : onThreads(import.meta.url, campaign, threads),
  );
} else {
  await tellPieces(runsOf(share.order, share));
}
