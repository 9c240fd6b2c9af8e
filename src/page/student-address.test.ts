import { expect, test } from 'vitest';
import { linkForStudents } from './student-address.ts';

const REST = 's/a.html?lang=zh#a?homework=b';
const linkFrom = (page, typed) => linkForStudents(new URL(REST, page).href, typed, new URL(page));

test.each(['https://example.org/lab', ' https://example.org/lab/ ', 'https://example.org/lab/index.html?x#y'])(
  '%j replaces a local address',
  (typed) => {
    for (const page of ['http://127.0.0.1:8090/', 'http://localhost/dist/index.html', 'http://[::1]:8090/?tab=x'])
      expect(linkFrom(page, typed)).toBe(`https://example.org/lab/${REST}`);
  },
);

test.each(['', 'example.org', 'javascript:alert(1)', 'http://localhost:1/'])('%j is no address for students', (typed) => {
  expect(linkFrom('http://127.0.0.1:8090/', typed)).toBe(`http://127.0.0.1:8090/${REST}`);
});

test('a published page keeps its own address', () => {
  expect(linkFrom('https://127.example.com/', 'https://example.org/')).toBe(`https://127.example.com/${REST}`);
});
