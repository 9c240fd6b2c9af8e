/** The forms in which students hand in a result. Each takes its link and its JSON, and returns a file's extension and content. */
import { gzipSync, strToU8, zipSync } from 'fflate';

type Pack = (link: string, json: string) => readonly [extension: string, content: string | Uint8Array];

const wrap = (text: string, width: number, lineBreak: string): string =>
  text.replace(new RegExp(`.{${width}}(?!$)`, 'g'), `$&${lineBreak}`);
const base64 = (text: string): string => wrap(Buffer.from(text).toString('base64'), 76, '\r\n');
const office = (name: string, xml: string): Uint8Array => zipSync({ '[Content_Types].xml': strToU8('<Types/>'), [name]: strToU8(xml) });
const multipart = (type: string, ...parts: readonly string[]): string =>
  `MIME-Version: 1.0\r\nContent-Type: multipart/${type}; boundary=b\r\n\r\n${parts.map((part) => `--b\r\n${part}\r\n`).join('')}--b--\r\n`;

export const CONTAINERS: Readonly<Record<string, Pack>> = {
  json: (_, json) => ['json', json],
  utf16: (_, json) => ['txt', Buffer.from(`\ufeff${json}`, 'utf16le')],
  link: (link) => ['txt', `Here: ${wrap(link, 72, '\r\n> ')}\r\nThanks`],
  cp1252: (link) => ['csv', Buffer.from(`Name;Text\r\nZo\xeb;${link}\r\n`, 'latin1')],
  gbk: (link) => ['txt', Buffer.from(`\xd5\xc5\xce\xb0 ${link}`, 'latin1')],
  csvCell: (_, json) => ['csv', `Name,Text\nAda,"${json.replaceAll('"', '""')}"\n`],
  form: (link) => ['json', JSON.stringify({ responses: [{ text: link }] })],
  array: (_, json) => ['json', `[${json}]`],
  markdown: (link) => ['md', link.replace(/[_-]/g, '\\$&')],
  fence: (_, json) => ['md', `My result:\n\n\`\`\`json\n${json}\`\`\`\n{thanks}`],
  html: (link) => ['html', `<p><a href="${link}">${wrap(link, 60, '<br>\n')}</a></p>`],
  anchor: (link) => ['html', `<meta content="0; url=${link}"><a href="${link.replace('=', '&#61;')}">My result</a>`],
  pasted: (_, json) => [
    'html',
    `<p>${json.replaceAll('"', '&quot;').replace(/\n( *)/g, (_all, indent) => `</p><p>${'&nbsp;'.repeat(indent.length)}`)}</p>`,
  ],
  rtf: (link) => ['rtf', `{\\rtf1\\ansi{\\fonttbl\\f0 Helvetica;}\\f0 ${wrap(link, 80, '\r\n')}\\par Ada}`],
  rtfJson: (_, json) => ['rtf', `{\\rtf1\\ansi ${json.replace(/[{}\\\n]/g, '\\$&')}}`],
  docx: (link) => ['docx', office('word/document.xml', `<w:p><w:r><w:t>${wrap(link, 45, '</w:t></w:r><w:r><w:t>')}</w:t></w:r></w:p>`)],
  xlsx: (link) => ['xlsx', office('xl/sharedStrings.xml', `<sst><si><t>${link}</t></si><si><t>Ada</t></si></sst>`)],
  quotedPrintable: (link) => [
    'eml',
    `Content-Transfer-Encoding: quoted-printable\r\n\r\n${wrap(link, 70, '\0').replaceAll('=', '=3D').replaceAll('\0', '=\r\n')}\r\n`,
  ],
  alternative: (link) => [
    'eml',
    multipart(
      'alternative',
      `Content-Type: text/plain\r\n\r\n${link}`,
      `Content-Type: text/html\r\nContent-Transfer-Encoding: base64\r\n\r\n${base64(`<p>${link}</p>`)}`,
    ),
  ],
  attachment: (_, json) => [
    'eml',
    multipart(
      'mixed',
      'Content-Type: text/plain\r\n\r\nHello',
      `Content-Type: application/json; name=r.json\r\nContent-Transfer-Encoding: base64\r\n\r\n${base64(json)}`,
    ),
  ],
  zip: (_, json) => ['zip', zipSync({ 'work/result.json': strToU8(json) })],
  gzip: (_, json) => ['json.gz', gzipSync(strToU8(json))],
};
