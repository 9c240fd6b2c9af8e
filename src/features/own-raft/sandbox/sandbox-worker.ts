/** The worker that holds the sandbox: the only place in the page where a user's code runs. */
import { type Connection, connectedProgram } from '../core/adapter/program-node.ts';
import { check } from '../core/check/check.ts';
import { withElectionTimer } from '../core/check/probe.ts';
import type { Request, Response } from './protocol.ts';
import { openSandbox } from './sandbox.ts';

/** Milliseconds between two messages about progress. */
const REPORT_EVERY = 100;

let sandbox: Connection | undefined;
let reportedAt = 0;

function report(response: Response): void {
  reportedAt = performance.now();
  postMessage(response);
}

function answer(line: string): string {
  if (performance.now() - reportedAt > 5 * REPORT_EVERY) report({ type: 'alive' });
  return (sandbox as Connection)(line);
}

async function handle(request: Request): Promise<(Response & { type: 'done' })['value']> {
  if (request.type === 'open') {
    const opened = await openSandbox(request.source);
    if (opened.problem === undefined) sandbox = opened.answer;
    return opened.problem;
  }
  if (request.type === 'lines') return request.lines.map(answer).at(-1);
  const program = connectedProgram(() => answer);
  if (request.type === 'find-timer') return withElectionTimer(program, request.cluster);
  const checking = check(program, request.options);
  let step = checking.next();
  for (; !step.done; step = checking.next()) {
    if (performance.now() - reportedAt > REPORT_EVERY) report({ type: 'progress', progress: step.value });
  }
  return step.value;
}

addEventListener('message', ({ data }: MessageEvent<Request>) => {
  handle(data).then(
    (value) => report({ type: 'done', value }),
    (error: unknown) => report({ type: 'failed', text: String(error) }),
  );
});
