import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { notices } from './third-party.ts';

test('each package that has a bundled module gets one notice, with its licence text', () => {
  const files = ['node_modules/react/index.js', 'node_modules/react/jsx-runtime.js', 'node_modules/@polka/url/build.mjs', 'src/main.tsx'];
  const text = notices([...files.map((file) => resolve(file)), '\0vite/preload-helper.js']);
  expect([...text.matchAll(/^(\S+) \d+\.\d+\.\S+ \(MIT\)$/gm)].map(([, name]) => name)).toEqual(['@polka/url', 'react']);
  expect(text).toContain('Copyright (c) Meta Platforms');
  // @polka/url has no licence file.
  expect(text).toContain('Copyright (c) Luke Edwards\n\nPermission is hereby granted');
});

test('etcd and the Raft paper are credited, although no package of theirs is bundled', () => {
  expect(notices([])).toMatch(/Ongaro.*The etcd Authors.*Apache License, Version 2\.0.*not affiliated/s);
});
