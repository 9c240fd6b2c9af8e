/** Child processes that end with the test, and an X server without a display. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

/** Starts a program that is killed with its children on `end()`, or when this process dies. */
export function tied(program: string, args: readonly string[], variables: NodeJS.ProcessEnv = {}) {
  const whileWeAreHere = '{ "$@"; kill -KILL 0; } & read -r _; kill -KILL 0';
  const child = spawn('sh', ['-c', whileWeAreHere, 'sh', program, ...args], {
    // A process group of its own: that is what is killed.
    detached: true,
    stdio: ['pipe', 'pipe', 'ignore'],
    env: { ...process.env, ...variables },
  });
  const gone = once(child, 'exit');
  return {
    stdout: child.stdout,
    end: async () => {
      child.stdin.end();
      await gone;
    },
  };
}

/** Starts Xvfb on a free display. */
export async function startXServer(
  program: string,
  size = '1280x900',
): Promise<{ readonly display: string; readonly end: () => Promise<void> }> {
  const server = tied(program, ['-displayfd', '1', '-screen', '0', `${size}x24`, '-nolisten', 'tcp']);
  const [number] = await once(createInterface(server.stdout), 'line');
  return { display: `:${number}`, end: server.end };
}
