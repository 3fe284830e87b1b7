import { inflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { deflateAtOnce } from './deflate';

test.each([0, 300, 65_534, 65_535, 65_536])('%i uncompressed bytes inflate again', (length) => {
  const bytes = Uint8Array.from({ length }, (_, index) => index % 251);
  expect(inflateRawSync(deflateAtOnce(bytes)).equals(bytes)).toBe(true);
});
