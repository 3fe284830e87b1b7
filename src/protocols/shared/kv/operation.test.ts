import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CLERK_ADDRESS_BASE } from '#simulator/address';
import {
  decodeOperation,
  encodeOperation,
  isSameOperation,
  type KvOperation,
  NO_OP,
} from './operation.ts';

const awkward = [
  '',
  ' ',
  '"',
  '\\',
  '","',
  '") C1.1',
  '\n',
  '\u2028',
  '\0',
  '__proto__',
  'constructor',
  'no-op',
  'é 漢 🦊',
  '\ud800',
] as const;

const text = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom(...awkward));
const tag = {
  clerk: fc.integer({ min: CLERK_ADDRESS_BASE + 1, max: CLERK_ADDRESS_BASE + 40 }),
  id: fc.integer({ min: 1 }),
};

const operation: fc.Arbitrary<KvOperation> = fc.oneof(
  fc.record({
    op: fc.constantFrom('put' as const, 'append' as const),
    key: text,
    value: text,
    ...tag,
  }),
  fc.record({ op: fc.constant('get' as const), key: text, value: fc.constant(''), ...tag }),
);

describe('an operation as a log entry', () => {
  test('is human-readable: the argument, the clerk and the call id', () => {
    const tagged = { clerk: CLERK_ADDRESS_BASE + 1, id: 3 };
    expect(encodeOperation({ op: 'append', key: 'k', value: 'x', ...tagged })).toBe(
      'append("k","x") C1.3',
    );
    expect(encodeOperation({ op: 'get', key: 'k', value: '', ...tagged })).toBe('get("k") C1.3');
  });

  test('round-trips exactly, whatever text it holds', async () => {
    await fc.assert(
      fc.property(operation, (written) => {
        expect(decodeOperation(encodeOperation(written))).toEqual(written);
      }),
    );
  });

  test('differs from that of any other operation', async () => {
    await fc.assert(
      fc.property(operation, operation, (a, b) => {
        const same = JSON.stringify(a) === JSON.stringify(b);
        expect(encodeOperation(a) === encodeOperation(b)).toBe(same);
      }),
    );
  });

  test('is identified by clerk and id, not by what it does', () => {
    const a: KvOperation = { op: 'append', key: 'k', value: 'x', clerk: 101, id: 1 };
    const other: KvOperation = { ...a, op: 'get', key: 'l', value: '' };
    expect(isSameOperation(a, other)).toBe(true);
    expect(isSameOperation(a, { ...a, id: 2 })).toBe(false);
    expect(isSameOperation(a, { ...a, clerk: 102 })).toBe(false);
    expect(isSameOperation(null, a)).toBe(false);
  });
});

describe('no operation is decoded from', () => {
  test.each([
    NO_OP,
    '',
    'hello',
    'get("k")',
    'get("k") C0.1',
    'get("k") C1.0',
    'get("k") S1.1',
    'get(k) C1.1',
    'get(1) C1.1',
    'get() C1.1',
    'get("k","v") C1.1',
    'put("k") C1.1',
    'put("k",7) C1.1',
    'put("k",["v"]) C1.1',
    'append("k","v","w") C1.1',
    'swap("k","v") C1.1',
    ' get("k") C1.1',
    'get("k") C1.1\n',
  ])('%j', (entry) => {
    expect(decodeOperation(entry)).toBeNull();
  });

  test('any other text, and decoding never throws', async () => {
    await fc.assert(
      fc.property(text, (entry) => {
        expect(decodeOperation(entry)).toBeNull();
      }),
    );
  });
});
