import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { getPseudocodeWithClient } from '#protocols/registry/pseudocode';
import { isLineInUse } from '#protocols/shared/pseudocode';
import { getReferenceCode } from './referenceCode.ts';

const LAB_SETTINGS = {
  preemption: 'wait',
  sync: 'heartbeats',
  tellDone: 'own',
  announce: 'once',
  monitor: 'preempted',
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

describe.each(['multi', 'pmmc'])('in the reference for %s', (protocol) => {
  const { roles } = getReferenceCode(protocol);
  const texts = roles.flatMap(({ lines }) => lines.map(({ text }) => text));

  /** Each name that follows one of these words, with the number of its arguments. */
  function listSignatures(words: string): Set<string> {
    const pattern = new RegExp(`(?:${words}) (\\w+)\\(([^)]*)\\)`, 'g');
    const uses = texts.flatMap((text) => [...text.matchAll(pattern)]);
    return new Set(uses.map(([, name, list]) => `${name}/${list ? list.split(',').length : 0}`));
  }

  test('a block is a handler or a function of at most twelve lines', () => {
    for (const { lines } of roles) {
      const starts = [...lines.keys()].filter((index) => lines[index].indent === 0);
      for (const [nth, start] of starts.entries()) {
        const block = lines.slice(start, starts[nth + 1]);
        expect(block[0].text).toMatch(/^(on|to|before) .*:/);
        expect(block.length, block[0].text).toBeLessThanOrEqual(12);
      }
    }
  });

  test('a message has the same arguments at both ends', () => {
    const sent = listSignatures('send|reply');
    expect(sent).toContain('accept/3');
    expect(listSignatures('^on')).toEqual(sent);
  });
});

test('PMMC’s forgetting is left out whole, since a part of it is unsafe', () => {
  const { roles, extensions } = getReferenceCode('pmmc');
  expect(JSON.stringify(roles)).not.toMatch(/forg[eo]t/);
  expect(extensions).toContain('garbage collection');
});
