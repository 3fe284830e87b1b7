import { expect, test } from 'vitest';
import { decodeText } from './decodeText.ts';

const TEXT = '{"value":"café 甲"}\n';
const utf8 = new TextEncoder().encode(TEXT);
const utf16 = (littleEndian: boolean) => {
  const view = new DataView(new ArrayBuffer(TEXT.length * 2));
  for (let i = 0; i < TEXT.length; i++) view.setUint16(i * 2, TEXT.charCodeAt(i), littleEndian);
  return new Uint8Array(view.buffer);
};

test.each<[string, number[], Uint8Array]>([
  ['UTF-8', [], utf8],
  ['UTF-8 with a mark', [0xef, 0xbb, 0xbf], utf8],
  ['UTF-16 as Windows saves it', [0xff, 0xfe], utf16(true)],
  ['UTF-16, the other way round', [0xfe, 0xff], utf16(false)],
])('%s', (_name, mark, bytes) => {
  expect(decodeText(new Uint8Array([...mark, ...bytes]))).toEqual({ ok: true, text: TEXT });
});

test.each([true, false])('UTF-16 without a mark is refused (little-endian: %s)', (order) => {
  expect(decodeText(utf16(order))).toEqual({
    ok: false,
    reason: expect.stringContaining('without a byte-order mark'),
  });
});

test('a replacement character that the file really has is kept', () => {
  expect(decodeText(new TextEncoder().encode('a\uFFFD'))).toEqual({ ok: true, text: 'a\uFFFD' });
});

test('CR-only line endings are normalized', () => {
  expect(decodeText(new TextEncoder().encode('a\rb'))).toEqual({ ok: true, text: 'a\nb' });
  expect(decodeText(new TextEncoder().encode('a\r\nb'))).toEqual({ ok: true, text: 'a\r\nb' });
});

test('ANSI colours are stripped', () => {
  const text = '\x1b[1;31mS1\x1b[0m promised [0m]';
  expect(decodeText(new TextEncoder().encode(text))).toEqual({
    ok: true,
    text: 'S1 promised [0m]',
  });
});

test('other encodings are rejected with the line number', () => {
  const gbk = new Uint8Array([0x7b, 0x7d, 0x0a, 0x22, 0xbc, 0xd7, 0x22]);
  expect(decodeText(gbk)).toEqual({
    ok: false,
    reason: 'neither UTF-8 nor UTF-16 (line 2): save the file as UTF-8',
  });
});
