import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';

/** The port of a server that has not started yet, or is stopped, looks free to the system. */
const takenPorts = new Set<number>();

/** Returns a free loopback port, and never the same one twice. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  if (takenPorts.has(port)) return freePort();
  takenPorts.add(port);
  return port;
}
