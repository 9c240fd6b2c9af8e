/** The built product on a server of its own, as any static host serves it: at a path, to be switched off, or as a later build. */
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, resolve } from 'node:path';

export const DIST = resolve(import.meta.dirname, '../..', process.env.E2E_DIST ?? 'dist');

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
};

interface Answer {
  readonly type: string;
  readonly body: Buffer | string;
  readonly isWhole: boolean;
  readonly isRefused: boolean;
}

export class StaticSite {
  /** Where the page is; it ends in a slash. */
  readonly url: string;
  /** What a file of this build is made of, by its name and text; a later build has others. */
  edit: (file: string, text: string) => string = (_file, text) => text;
  /** Files that break off in the middle. */
  breaksOff: (file: string) => boolean = () => false;
  /** Files whose requests fail, as in an outage of the network. */
  refuses: (file: string) => boolean = () => false;
  /** Redirects page.html to page, as some hosts do. */
  dropsExtensions = false;
  /** Sends CORS headers, as GitHub Pages does. */
  allowsAnyOrigin = false;
  /** Everything that was asked for outside of the page's folder. */
  readonly strays: string[] = [];
  /** The files that were asked for, in order. */
  readonly asked: string[] = [];
  readonly #server: Server;
  readonly #path: string;

  private constructor(server: Server, path: string) {
    this.#server = server;
    this.#path = path;
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;
    server.on('request', ({ url = '' }, response) => {
      if (this.dropsExtensions && /(?<!index)\.html$/.test(url))
        return void response.writeHead(308, { location: url.slice(0, -'.html'.length) }).end();
      void this.#answer(url).then(
        ({ type, body, isWhole, isRefused }) => {
          if (isRefused) return void response.destroy();
          // Many hosts answer any page that asks, and say so.
          const header = { 'content-type': type, 'cache-control': 'no-cache', vary: 'Origin', 'content-length': Buffer.byteLength(body) };
          response.writeHead(200, { ...header, ...(this.allowsAnyOrigin && { 'access-control-allow-origin': '*' }) });
          if (isWhole) response.end(body);
          else response.write(body.slice(0, body.length >> 1), () => response.destroy());
        },
        () => response.writeHead(404).end(),
      );
    });
  }

  /** `path` begins and ends with a slash. */
  static async open(path: string): Promise<StaticSite> {
    const server = createServer();
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
    return new StaticSite(server, path);
  }

  /** From now on nobody answers at this address. */
  async close(): Promise<void> {
    const closed = new Promise((done) => this.#server.close(done));
    this.#server.closeAllConnections();
    await closed;
  }

  async #answer(url: string): Promise<Answer> {
    const { pathname } = new URL(url, this.url);
    if (!pathname.startsWith(this.#path)) {
      this.strays.push(pathname);
      throw new Error('not ours');
    }
    const name = pathname.slice(this.#path.length) || 'index.html';
    const file = this.dropsExtensions && extname(name) === '' ? `${name}.html` : name;
    this.asked.push(file);
    const body = await readFile(join(DIST, file));
    const type = TYPES[extname(file)] ?? 'application/octet-stream';
    const edited = /text|json/.test(type) ? this.edit(file, body.toString()) : body;
    return { type, body: edited, isWhole: !this.breaksOff(file), isRefused: this.refuses(file) };
  }
}
