/** `flotilla serve`: serves the built page and opens it in the browser. */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { isIP, isIPv6 } from 'node:net';
import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os';
import sirv from 'sirv';
import { builtPage } from './built-page.ts';
import { type Arguments, atMost, CommandError, type CommandSpec, messageOf, runCommand, UsageError } from './command.ts';
import type { Subcommand } from './main.ts';
import type { Terminal } from './terminal.ts';

const DEFAULT_PORT = 8090;
const LAST_PORT = 65_535;

export const SERVE = {
  name: 'serve',
  summary: 'Serves the page and opens it in the browser.',
  forms: ['[options]'],
  options: {
    port: { type: 'string', value: 'N', about: `the first port to try (default: $PORT, or ${DEFAULT_PORT})` },
    'strict-port': { type: 'boolean', about: 'fails if that port is in use, instead of taking the next free one' },
    host: { type: 'string', value: 'IP', default: '127.0.0.1', about: 'the address to listen on; 0.0.0.0 admits other computers' },
    'no-open': { type: 'boolean', about: 'prints the address without opening a browser' },
  },
  exitCodes: { 0: 'stopped with Ctrl-C or SIGTERM', 1: 'the server cannot start' },
} as const satisfies CommandSpec;

interface ServeSettings {
  readonly host: string;
  readonly port: number;
  readonly strictPort: boolean;
  readonly open: boolean;
}

export const COMMAND: Subcommand = {
  spec: SERVE,
  run: (args, terminal, { root }) => runCommand(SERVE, args, terminal, (parsed) => serve(root, serveSettings(parsed), terminal)),
};

export function serveSettings({ values, positionals }: Arguments<typeof SERVE.options>): ServeSettings {
  atMost(0, positionals);
  const text = values.port ?? process.env.PORT ?? String(DEFAULT_PORT);
  const port = /^\d+$/.test(text) ? Number(text) : 0;
  if (port < 1 || port > LAST_PORT) throw new UsageError(`A port is a whole number from 1 to ${LAST_PORT}.`);
  const host = values.host === 'localhost' ? '127.0.0.1' : values.host;
  // Node would read an empty host as "every interface".
  if (isIP(host) === 0) throw new UsageError(`--host ${host}: an IP address of this computer is needed.`);
  return { host, port, strictPort: values['strict-port'], open: !values['no-open'] };
}

/**
 * Starts the server and returns once it listens. The process then lives until it gets a signal.
 * `addPreviews` completes the build in the background, once the server listens.
 */
export async function serve(root: string, settings: ServeSettings, terminal: Terminal, addPreviews?: () => Promise<void>): Promise<number> {
  let previewsAdded: Promise<void> | undefined;
  const server = pageServer(builtPage(root), () => previewsAdded);
  const port = await listen(server, settings);
  previewsAdded = addPreviews?.();
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(0));
  const [address = '', ...others] = pageAddresses(settings.host, port, networkInterfaces());
  terminal.say(`Flotilla runs at ${address} (Ctrl-C ends it)`);
  for (const other of others) terminal.say(`Other computers can open ${other}`);
  if (settings.open) openBrowser(address);
  return 0;
}

/** Creates a read-only server for the files in `folder`. Share links to the previews in s/, so a request for one waits until they exist. */
export function pageServer(folder: string, previewsAdded?: () => Promise<void> | undefined): Server {
  const sendFile = sirv(folder, {
    // Looks at the disk for each request, so that a rebuild needs no restart.
    dev: true,
    etag: true,
    // Files in assets/ have their hash in their name, so a browser may keep them and their compiled code.
    setHeaders: (response, path) => path.startsWith('/assets/') && response.setHeader('Cache-Control', 'max-age=31536000, immutable'),
  });
  return createServer(async (request, response) => {
    if (request.url?.startsWith('/s/')) await previewsAdded?.();
    // The page needs no ranges, and sirv throws on a reversed one.
    delete request.headers.range;
    if (request.method === 'GET' || request.method === 'HEAD') sendFile(request, response);
    else response.writeHead(405, { Allow: 'GET, HEAD' }).end();
  });
}

/** Listens on the first free port from `settings.port` on, and returns it. */
export async function listen(server: Server, { host, port: first, strictPort }: Omit<ServeSettings, 'open'>): Promise<number> {
  for (let port = first; ; port++) {
    try {
      await new Promise<void>((resolve, reject) => server.once('error', reject).listen(port, host, resolve));
      return port;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'EADDRINUSE') throw new CommandError(`Cannot listen on ${host}, port ${port}: ${messageOf(error)}.`);
      if (strictPort || port === LAST_PORT) throw new CommandError(`Port ${port} is already in use. Choose another with --port.`);
    } finally {
      server.removeAllListeners('error');
    }
  }
}

type Interfaces = NodeJS.Dict<readonly Pick<NetworkInterfaceInfo, 'address' | 'family' | 'internal'>[]>;

/** Returns the URLs of the page: the one for this computer and, for a wildcard host, one for each external IPv4 address. */
export function pageAddresses(host: string, port: number, interfaces: Interfaces): readonly string[] {
  const url = (ip: string) => `http://${isIPv6(ip) ? `[${ip}]` : ip}:${port}/`;
  if (host !== '0.0.0.0' && host !== '::') return [url(host)];
  const external = Object.values(interfaces).flatMap((list = []) => list.filter(({ family, internal }) => family === 'IPv4' && !internal));
  return [host === '::' ? '::1' : '127.0.0.1', ...external.map(({ address }) => address)].map(url);
}

/** Returns the command that opens a URL, or undefined in CI and where there is no screen. */
function browserCommand(): readonly string[] | undefined {
  if (process.env.CI || process.env.BROWSER === 'none') return undefined;
  if (process.platform === 'darwin') return ['open'];
  if (process.platform === 'win32') return ['cmd', '/c', 'start', ''];
  const screen = process.env.DISPLAY || process.env.WAYLAND_DISPLAY;
  return screen && existsSync('/usr/bin/xdg-open') ? ['/usr/bin/xdg-open'] : undefined;
}

function openBrowser(address: string): void {
  const [command, ...args] = browserCommand() ?? [];
  if (command === undefined) return;
  const child = spawn(command, [...args, address], { stdio: 'ignore', detached: true });
  // A failure is harmless: the address has been printed.
  child.on('error', () => undefined);
  child.unref();
}
