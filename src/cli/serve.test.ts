import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { get, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith } from './cli.testkit.ts';
import { listen, pageAddresses, pageServer } from './serve.ts';

const host = '127.0.0.1';

function createServer(): Server {
  const root = folderWith({ 'dist/index.html': 'page', 'dist/assets/a-123.js': 'code', 'package.json': 'outside' });
  const server = pageServer(join(root, 'dist'));
  onTestFinished(() => {
    server.close().closeAllConnections();
  });
  return server;
}

async function startServer(): Promise<number> {
  const server = createServer();
  await listen(server, { host, port: 0, strictPort: true });
  return (server.address() as AddressInfo).port;
}

test('the page is revalidated, and assets are cached for good', async () => {
  const address = `http://${host}:${await startServer()}`;
  const [page, asset] = await Promise.all([fetch(`${address}/?layout=lab`), fetch(`${address}/assets/a-123.js`)]);
  expect([await page.text(), page.headers.get('cache-control')]).toEqual(['page', 'no-cache']);
  expect([asset.headers.get('content-type'), asset.headers.get('cache-control')]).toEqual([
    'text/javascript',
    'max-age=31536000, immutable',
  ]);
  const missing = await fetch(`${address}/assets/gone.js`);
  expect([missing.status, missing.headers.get('cache-control')]).toEqual([404, null]);
});

test('bad requests get an answer and leave the server running', async () => {
  const port = await startServer();
  const status = (path: string, options = {}) =>
    new Promise((resolve, reject) =>
      get({ host, port, path, ...options }, (answer) => resolve(answer.resume().statusCode)).on('error', reject),
    );
  for (const path of ['/../package.json', '/%2e%2e/package.json', '/%', '/%00']) expect(await status(path), path).toBe(404);
  expect(await status('/', { method: 'POST' })).toBe(405);
  expect(await status('/', { headers: { range: 'bytes=3-1' } })).toBe(200);
});

test('a port in use leads to a later one, or with --strict-port to an error', async () => {
  const port = await startServer();
  const server = createServer();
  expect(await listen(server, { host, port, strictPort: false })).toBe((server.address() as AddressInfo).port);
  expect((server.address() as AddressInfo).port).toBeGreaterThan(port);
  await expect(listen(createServer(), { host, port, strictPort: true })).rejects.toThrow(`Port ${port} is already in use.`);
});

test('a wildcard host is announced by the addresses that students can type', () => {
  const interfaces = {
    lo: [{ address: '127.0.0.1', family: 'IPv4', internal: true }],
    wlan: [
      { address: '192.0.2.7', family: 'IPv4', internal: false },
      { address: 'fe80::1', family: 'IPv6', internal: false },
    ],
  } as const;
  expect(pageAddresses('0.0.0.0', 8090, interfaces)).toEqual(['http://127.0.0.1:8090/', 'http://192.0.2.7:8090/']);
  expect(pageAddresses('127.0.0.1', 8090, interfaces)).toEqual(['http://127.0.0.1:8090/']);
  expect(pageAddresses('::1', 8090, interfaces)).toEqual(['http://[::1]:8090/']);
});

test('the page is served at once, while a request for a preview waits until the previews are added', async () => {
  const folder = folderWith({ 'index.html': 'page' });
  let finish = () => {};
  const added = new Promise<void>((resolve) => (finish = resolve));
  const server = pageServer(folder, () => added);
  onTestFinished(() => void server.close().closeAllConnections());
  await listen(server, { host, port: 0, strictPort: true });
  const textAt = async (path) => (await fetch(`http://${host}:${(server.address() as AddressInfo).port}/${path}`)).text();
  const preview = textAt('s/figure-8.html');
  await once(server, 'request');
  expect(await textAt('')).toBe('page');
  mkdirSync(join(folder, 's'));
  writeFileSync(join(folder, 's/figure-8.html'), 'preview');
  finish();
  expect(await preview).toBe('preview');
});
