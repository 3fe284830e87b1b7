import { describe, expect, test } from 'vitest';
import { encodeQrCode, MAX_QR_CHARACTERS } from './encodeQrCode.ts';

const linkOf = (characters: number) =>
  'https://example.org/#run='.padEnd(characters, 'aZ09-_').slice(0, characters);

/** Decodes a code's modules, row by row, from its SVG path. */
function modulesOf(text: string): readonly (readonly boolean[])[] {
  const { size = 0, path = '' } = encodeQrCode(text) ?? {};
  const dark = new Set([...path.matchAll(/M(\d+ \d+)h/g)].map(([, place]) => place));
  return Array.from({ length: size }, (_, y) =>
    Array.from({ length: size }, (_, x) => dark.has(`${x} ${y}`)),
  );
}

describe('a QR code', () => {
  test('has a quiet zone of four modules, and a finder pattern behind it', () => {
    const rows = modulesOf(linkOf(180));
    expect(rows.slice(0, 4).flat()).not.toContain(true);
    expect(rows.flatMap((row) => [...row.slice(0, 4), ...row.slice(-4)])).not.toContain(true);
    expect(rows[4]?.slice(4, 12)).toEqual([true, true, true, true, true, true, true, false]);
  });

  test('gets denser with longer links, and is rejected if too dense to scan across a hall', () => {
    const sizes = [60, 180, 321, 900, MAX_QR_CHARACTERS].map(
      (count) => encodeQrCode(linkOf(count))?.size,
    );
    expect(sizes).toEqual([41, 57, 69, 109, 133]);
    expect(encodeQrCode(linkOf(321))?.isCoarse).toBe(true);
    expect(encodeQrCode(linkOf(322))?.isCoarse).toBe(false);
    expect(encodeQrCode(linkOf(MAX_QR_CHARACTERS + 1))).toBeNull();
  });
});
