import { expect, test } from 'vitest';
import { sourceOf } from '#input';
import { receivedIn } from './intake.ts';
import { messagesIn } from './mail.ts';

const resultOf = (student) =>
  JSON.stringify({
    format: 'flotilla-result',
    version: 1,
    assignment: '0123456789abcdef',
    title: '',
    student,
    name: '',
    answers: {},
    solutions: {},
  });
const part = (name, content) =>
  `--b\nContent-Type: application/octet-stream; name="${name}"\nContent-Transfer-Encoding: base64\n\n${btoa(content).replace(/.{76}/g, '$&\n')}\n`;
const mailOf = (...parts) => `MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n${parts.join('')}--b--\n\n`;

async function foundIn(text) {
  const found = [];
  for await (const each of receivedIn([sourceOf('inbox', new TextEncoder().encode(text))]))
    found.push(each.document?.student ?? each.notSearched ?? each.problem.code);
  return found.sort();
}

test.each(['From \n', 'From - Mon Jan 4 10:00:00 2027\n', 'From ada@example.org\r\n'])(
  'every message after %j is graded or listed',
  async (line) => {
    const mails = [
      mailOf(part('r.json', resultOf('a'))),
      'Content-Type: text/plain\n\nFrom now on\nI attach it.\n\n',
      mailOf(part('r.json', resultOf('b'))),
    ];
    expect(await foundIn(`\ufeff${line}${mails.join(line)}`)).toEqual(['a', 'b', 'not-homework']);
  },
);

test('a photograph is listed without being decoded', async () => {
  const photo = part('photo.jpg', `\xff\xd8\xff${'\0'.repeat(100_000)}`);
  const mail = mailOf(photo, part('r.json', resultOf('a')), photo);
  expect(messagesIn(mail)[0].length).toBeLessThan(4_000);
  expect(await foundIn(mail)).toEqual(['a', 'picture', 'picture']);
});
