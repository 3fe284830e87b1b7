import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { getPseudocodeWithClient } from '#protocols/registry/pseudocode';
import { isLineInUse } from '#protocols/shared/pseudocode';
import { getReferenceCode } from './referenceCode';

const LAB_SETTINGS = {
  preemption: 'wait',
  sync: 'heartbeats',
  tellDone: 'own',
  announce: 'once',
  improvements: [],
};

const MAX_LINE_LENGTH = 44;

describe.each(PROTOCOL_NAMES)('the reference for %s', (protocol) => {
  const { roles } = getReferenceCode(protocol);
  const shown = roles.flatMap(({ lines }) => lines);

  test('has only lines that run with the default settings', () => {
    expect(shown.filter((line) => !isLineInUse(line, LAB_SETTINGS))).toEqual([]);
  });

  test('leaves no line without the line that encloses it', () => {
    for (const { lines } of getPseudocodeWithClient(protocol))
      for (const [index, line] of lines.entries()) {
        const parent = lines.slice(0, index).findLast(({ indent }) => indent < line.indent);
        if (parent && shown.includes(line)) expect(shown, line.text).toContain(parent);
      }
  });

  test('has a line that says so for each rule that resends', () => {
    const resends = /askAgain|resend|sendP1A|retry$|proposeAgain/;
    const rules = shown.flatMap((line) => line.rules).filter((rule) => resends.test(rule));
    expect(rules).not.toEqual([]);
    for (const rule of rules) {
      const texts = shown.filter((line) => line.rules.includes(rule)).map(({ text }) => text);
      expect(texts.join(' '), rule).toMatch(/resend|retry|again|next free/);
    }
  });

  test('ends with the client, and fits its columns', () => {
    expect(roles.at(-1).role).toBe('client');
    for (const { text, indent } of shown)
      expect(2 * indent + text.length, text).toBeLessThanOrEqual(MAX_LINE_LENGTH);
  });
});

test('PMMC’s forgetting is left out whole, since a part of it is unsafe', () => {
  const { roles, extensions } = getReferenceCode('pmmc');
  expect(JSON.stringify(roles)).not.toMatch(/forg[eo]t/);
  expect(extensions).toContain('garbage collection');
});
