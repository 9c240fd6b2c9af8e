/** `npm run counterexample -- --help` says what it can do. */
import { type BreadthOrder, exploredByThreads, shareInBreadth } from '../src/cli/breadth-threads.ts';
import { TERMINAL } from '../src/cli/command.ts';
import { counterexampleCommand, type Hunt, hunted } from '../src/cli/counterexample.ts';
import { onThreads, shareOfThread, tellPieces } from '../src/cli/threads.ts';

const share = shareOfThread<Hunt | BreadthOrder>();
if (share === undefined) {
  process.exitCode = await counterexampleCommand(process.argv.slice(2), TERMINAL, (hunt, threads) => {
    if (threads === 1) return hunted(hunt);
    if (hunt.breadth === undefined) return onThreads(import.meta.url, hunt, threads);
    return hunted(hunt, undefined, (breadth) => exploredByThreads(import.meta.url, breadth, threads));
  });
} else if ('port' in share.order) {
  shareInBreadth({ ...share, order: share.order });
} else {
  await tellPieces(hunted(share.order, share));
}
