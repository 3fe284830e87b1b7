import { readdirSync } from 'node:fs';
import { join, parse } from 'node:path';
import { expect, test } from 'vitest';
import { chunks } from './chunks.ts';

const SOURCE = join(import.meta.dirname, '../../src');
const FILES = readdirSync(SOURCE, { recursive: true }).map((file) => join(SOURCE, file));
const without = (...names) => FILES.filter((file) => !names.includes(parse(file).name));

/** Ends a build of these modules. As in the bundler, reporting an error throws it. */
function endBuild(moduleIds, earlierError) {
  const context = {
    getModuleIds: () => moduleIds.values(),
    error(message) {
      throw new Error(message);
    },
  };
  chunks().buildEnd.call(context, earlierError);
}

test('every listed module is a file of the source', () => {
  expect(() => endBuild(FILES)).not.toThrow();
});

test('a build that lacks listed modules fails, and names exactly those', () => {
  expect(() => endBuild(without('ValueChip', 'Dock'))).toThrow(/lacks: ValueChip, Dock$/);
});

test('a build that has already failed keeps its own error', () => {
  expect(() => endBuild([], new Error('A file does not compile.'))).not.toThrow();
});
