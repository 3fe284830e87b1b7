import { expect, test, vi } from 'vitest';
import { getLinkHash, getPageUrl, isLocalUrl } from './pageUrl.ts';

test.each([
  ['http://127.0.0.1:4173/#run=1', true],
  ['http://localhost/', true],
  ['http://[::1]:80/', true],
  ['file:///home/a/index.html', true],
  ['https://example.org/localhost', false],
  ['http://192.168.1.7:4173/', false],
])('%s is a local URL: %s', (address, isOwn) => {
  expect(isLocalUrl(address)).toBe(isOwn);
});

test.each([
  ['https://example.org/paxos/#view=stage', 'https://example.org/paxos/#run=1'],
  ['file:///home/ada/My%20copy.html#view=stage', 'paxoscope.html#run=1'],
  ['content://downloads/17', 'paxoscope.html#run=1'],
])('a link made at %s is %s, and opens when pasted', (address, link) => {
  vi.stubGlobal('location', new URL(address));
  expect(getPageUrl('#run=1')).toBe(link);
  expect(getLinkHash(link)).toBe('#run=1');
});

test('a pasted log line is not a link', () => {
  expect(getLinkHash('S1#prepare')).toBeNull();
});
