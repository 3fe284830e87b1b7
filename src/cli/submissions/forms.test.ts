import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCliJson } from '#testing/cli/runCli.testkit';
import {
  EXERCISE,
  fixture,
  HOMEWORK_LINK,
  invalid,
  LINK,
  RECORDING,
  SOLVED,
  writeFolder,
  zip,
} from './submissions.testkit.ts';

// The forms in which one student's attempt arrives.

async function grade(name: string, content: string | Uint8Array): Promise<unknown[]> {
  const file = join(writeFolder({ [name]: content }), name);
  const { lines } = await runCliJson('grade', EXERCISE, file);
  return lines.map(({ file: _file, ...line }) => line);
}

const wrap = (text: string, width: number, separator: string): string =>
  text.match(new RegExp(`.{1,${width}}`, 'g'))?.join(separator) ?? '';
const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
const base64 = (content: string | Uint8Array): string =>
  wrap(Buffer.from(content).toString('base64'), 76, '\r\n');
const QUOTED_PRINTABLE = wrap(LINK.replaceAll('=', '=3D'), 75, '=\r\n');
const HTML_LINK = escapeHtml(LINK);

const mail = (encoding: string, body: string): string =>
  `From: ann@example.org\r\nContent-Type: text/plain\r\nContent-Transfer-Encoding: ${encoding}\r\n\r\n${body}\r\n`;

const mailWith = (name: string, attachment: string | Uint8Array): string =>
  [
    ...['From: ann@example.org', 'Content-Type: multipart/mixed; boundary=b', '', '--b'],
    ...['Content-Type: text/plain', '', `> ${HOMEWORK_LINK}`, '--b'],
    ...['Content-Type: application/octet-stream', 'Content-Transfer-Encoding: base64'],
    ...[`Content-Disposition: attachment; filename="${name}"`, '', base64(attachment), '--b--'],
  ].join('\r\n');

const WORD = zip({ '[Content_Types].xml': '', 'word/document.xml': HTML_LINK });

test.each([
  'wrapped.txt',
  'rewritten-by-mail-filter.txt',
  'shortened-label.html',
  'reply-quotes-homework.txt',
  'windows-1252.txt',
])('%s is solved', async (name) => {
  expect(await runCliJson('grade', EXERCISE, fixture(name))).toEqual({
    status: 0,
    lines: [{ file: fixture(name), ...SOLVED }],
  });
});

test.each<[string, string | Uint8Array]>([
  ['followed by a word.txt', `${LINK}.Thanks`],
  ['in emphasis.md', `_${LINK}_`],
  ['escaped.md', LINK.replace(/[_#&.-]/g, '\\$&')],
  ['wrapped within its key.txt', wrap(LINK, LINK.indexOf('un='), '\r\n')],
  ['wrapped and quoted.txt', `> > ${wrap(LINK, 70, '\n> > ')}\n-- \nAnn`],
  ['wrapped in angle brackets.txt', `<${wrap(LINK, 76, '\n')}>`],
  ['wrapped by a mail server.txt', wrap(LINK, 990, '!\n ')],
  ['with invisible breaks.txt', wrap(LINK, 40, '\u200b')],
  [
    'redirected twice and wrapped.txt',
    wrap(encodeURIComponent(encodeURIComponent(LINK)), 70, '\n'),
  ],
  [
    'URL Defense 2.txt',
    `https://filter.example/v2/url?u=${encodeURIComponent(LINK).replaceAll('-', '%2D').replaceAll('_', '%5F').replaceAll('%', '-')}&d=1`,
  ],
  ['URL Defense 3.txt', `https://filter.example/v3/__${LINK.replace('#', '*')}__;Iw!!abc$`],
  ['source of a mail.txt', QUOTED_PRINTABLE],
  ['prose with commas.txt', `Hello, Professor\n${LINK},\nThanks, Ann`],
  ['line breaks.html', `<p>${wrap(LINK, 76, '<br>\n')}</p>`],
  ['word breaks.html', `<a href="${HTML_LINK}">${wrap(LINK, 30, '<wbr>')}</a>`],
  ['only an address.html', `<a href="${HTML_LINK}">my attempt</a>`],
  ['entities.html', LINK.replace(/[#&=._-]/g, (char) => `&#${char.charCodeAt(0)};`)],
  ['a tag and angle brackets.txt', `Ann<br>\n<${LINK}>`],
  ['quoted-printable.eml', mail('quoted-printable', QUOTED_PRINTABLE)],
  ['base64.eml', mail('base64', base64(LINK))],
  ['byte-order mark.eml', `\ufeff${mail('base64', base64(LINK))}`],
  [
    'byte-order mark and Latin-1.eml',
    Buffer.from(`\xef\xbb\xbfSubject: Zoë\r\n${mail('base64', base64(LINK))}`, 'latin1'),
  ],
  ['blank first line.eml', `\r\n${mail('base64', base64(LINK))}`],
  ['carriage returns.eml', mail('base64', base64(LINK)).replaceAll('\n', '')],
  ['utf-16.eml', Buffer.from(`\ufeff${mail('base64', base64(LINK))}`, 'utf16le')],
  ['attachment.eml', mailWith('attempt.json', RECORDING)],
  ['zipped attachment.eml', mailWith('hw.zip', zip({ 'attempt.json': RECORDING }))],
  ['utf-16.txt', Buffer.from(`\ufeff${LINK}`, 'utf16le')],
  ['rich text.rtf', `{\\rtf1\\ansi {\\field{\\*\\fldinst{HYPERLINK "${LINK}"}}}}`],
  ['recording with a name.txt', `Name: Ann {group 2}\n${RECORDING}\nThanks`],
  ['recording in a code fence.md', `\`\`\`json\n${RECORDING}\n\`\`\``],
  [
    'recording pasted.html',
    `<p>${escapeHtml(RECORDING).replaceAll('  ', '&nbsp; ').replaceAll('\n', '<br>')}</p>`,
  ],
  ['recording and link.txt', `${RECORDING}\n${LINK}`],
  ['recording with a link in it.json', RECORDING.replace('"summary": "', '$&#run=1.abc ')],
  ['form.txt', `Name:\tAnn\nID:\t7\nMy attempt:\t${LINK}\n`],
  ['form.csv', `Name,Ann\nID,7\nLink,${LINK}\n`],
  ['one link.csv', `Link\n${LINK}\n`],
])('%s is solved', async (name, content) => {
  expect(await grade(name, content)).toEqual([SOLVED]);
});

test.each<[string, string | Uint8Array, string]>([
  ['empty.txt', '', 'expected a recording'],
  ['cut.txt', LINK.slice(0, 1024), 'damaged or cut off'],
  ['typo.txt', LINK.replace('run=1.j', 'run=1.k'), 'the link is damaged'],
  ['cut above the homework.txt', `${LINK.slice(0, 255)}\n> ${HOMEWORK_LINK}`, 'cut off'],
  ['two recordings.txt', RECORDING + RECORDING, 'found several'],
  ['other.json', '{"name": "Ann"}', 'format'],
  ['answer.docx', WORD, 'a Word document'],
  ['no extension', WORD, 'a Word document'],
  ['large.docx', Buffer.alloc(6 * 2 ** 20), 'a Word document'],
  ['word attachment.eml', mailWith('answer.docx', WORD), 'answer.docx: this is a Word document'],
  ['class.xlsx', zip({ 'xl/workbook.xml': '' }), 'save it as CSV'],
  ['no link.rtf', '{\\rtf1 Hello}', 'an RTF document'],
  ['scan', '%PDF-1.7\n', 'a PDF document'],
  ['screenshot', Buffer.from('89504e470d0a1a0a0000', 'hex'), 'an image'],
  ['class.tar.gz', Buffer.from('1f8b0800', 'hex'), 'unpack it first'],
  ['program', Buffer.from('7f454c46020101000000', 'hex'), 'not text'],
  ['inbox', `From ann@example.org Mon Jan  5 10:00:00 2026\n\n${LINK}\n`.repeat(2), 'a mailbox'],
  ['large.html', Buffer.alloc(5 * 2 ** 20 + 1, ' '), 'at most 5 MiB'],
])('%s is invalid', async (name, content, message) => {
  expect(await grade(name, content)).toEqual([invalid(message)]);
});

test('the homework link alone is not solved, even beside its shortened label', async () => {
  const anchor = `<a href="${HOMEWORK_LINK}">${HOMEWORK_LINK.slice(0, 80)}…</a>`;
  expect(await grade('homework.html', anchor)).toEqual([
    {
      verdict: 'not solved',
      message: expect.stringContaining('the homework link, not an attempt'),
    },
  ]);
});

test.each(['link.txt', 'export/Bo Park_102/attempt (1).json'])(
  '%s, graded against another exercise, names its own',
  async (name) => {
    const other = 'public/scenarios/course/03-highest-ballot-exercise.json';
    const message = expect.stringContaining('the attempt is for "Exercise: broken promises"');
    expect(await runCliJson('grade', other, fixture(name))).toMatchObject({
      status: 1,
      lines: [{ verdict: 'not solved', message }],
    });
  },
);
