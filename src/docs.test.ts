import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { ROOMS, type Room } from '../scripts/architecture/rooms';
import { PROPERTIES } from './check/properties/all';
import { KV_RULES } from './kv/wording';
import { RULES } from './protocol/basic/wording';
import { MULTI_RULES } from './protocol/multi/wording';
import { PMMC_RULES } from './protocol/pmmc/wording';
import { wrongRulesOf } from './scenarios/bugLab';
import { decodeScenario } from './scenarios/format';
import { VERBS } from './scenarios/format/steps';
import { runToVerdict } from './scenarios/verdict';

// The manual is written by hand. What it lists is held against the code here.

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const FIGURES = /\.(png|svg|gif)$/;

const figures = readdirSync(join(ROOT, 'docs')).filter((name) => FIGURES.test(name));
const chapters = readdirSync(join(ROOT, 'docs')).filter((name) => name.endsWith('.md'));
const pages = ['README.md', 'ARCHITECTURE.md', 'CONTRIBUTING.md', ...chapters.map(inDocs)];

describe('docs/rules.md', () => {
  const page = read('docs/rules.md');

  test.each<[heading: string, rules: object]>([
    ['The library: one Paxos an instance', RULES],
    ['Multi-Paxos: a stable leader', MULTI_RULES],
    ['PMMC: every role by itself', PMMC_RULES],
    ['The key/value service', KV_RULES],
  ])('has the right rules of: %s', (heading, rules) => {
    const listed = tableUnder(page, heading).map(([id]) => id);
    expect(listed.sort()).toEqual(Object.keys(rules).sort());
  });

  test('has the safety properties, with their other names', () => {
    const listed = tableUnder(page, 'Safety properties').map(([id, , , names]) => [id, names]);
    expect(listed).toEqual(PROPERTIES.map((it) => [it.id, (it.alsoKnownAs ?? []).join(', ')]));
  });

  test.each([
    ['In the library and its key/value service', 'basic'],
    ['In Multi-Paxos and its key/value service', 'multi'],
    ['In PMMC', 'pmmc'],
  ] as const)('has the wrong rules, what they break and their other names: %s', (heading, of) => {
    const listed = tableUnder(page, heading).map(([id, , breaks, names]) => [id, breaks, names]);
    const known = wrongRulesOf({ protocol: of, clerks: 1 });
    expect(listed).toEqual(known.map((it) => [it.id, it.breaks ?? '', it.alsoKnownAs.join(', ')]));
  });
});

describe('docs/scenarios.md', () => {
  const page = read('docs/scenarios.md');

  test('has an example that passes', () => {
    const decoded = decodeScenario(/```json\n(.*?)```/s.exec(page)?.[1] ?? '');
    if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
    expect(runToVerdict(decoded.scenario)).toMatchObject({ verdict: 'pass' });
  });

  test('has every step', () => {
    const listed = tableUnder(page, 'Writing a scenario').flatMap(([, steps = '']) =>
      steps.split(/\W+/),
    );
    expect(listed).toEqual(expect.arrayContaining([...VERBS]));
  });
});

test('ARCHITECTURE.md has the rooms, and what each may import', () => {
  const listed = tableUnder(read('ARCHITECTURE.md'), 'Rooms').map(([room, , may]) => [room, may]);
  expect(listed).toEqual(
    Object.entries(ROOMS).map(([name, room]) => [name, mayImport(name, room)]),
  );
});

describe('the manual', () => {
  test.each(pages)('%s links only to what is there', (page) => {
    const gone = linksOf(page).filter((path) => !existsSync(join(ROOT, path)));
    expect(gone).toEqual([]);
  });

  test('uses every picture, and its table in README.md has every page', () => {
    expect(pages.flatMap(linksOf)).toEqual(expect.arrayContaining(figures.map(inDocs)));
    expect(linksOf('README.md')).toEqual(expect.arrayContaining(chapters.map(inDocs)));
  });
});

function inDocs(name: string): string {
  return `docs/${name}`;
}

function read(page: string): string {
  return readFileSync(join(ROOT, page), 'utf8');
}

/** The cells of the first table under a heading, without its head and without the marks of code. */
function tableUnder(page: string, heading: string): string[][] {
  const [, below = ''] = page.split(new RegExp(`^#+ ${heading}$`, 'm'));
  const table = /(^\|.*\n)+/m.exec(below)?.[0] ?? '';
  const rows = table.trim().split('\n').slice(2);
  return rows.map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.replaceAll('`', '').trim()),
  );
}

function mayImport(name: string, { imports, types = [], neighbours }: Room): string {
  if (neighbours) return neighbours.join(', ');
  const shapes = types.filter((it) => it in ROOMS && it !== name && !imports.includes(it));
  return [...imports, ...shapes.map((it) => `${it} (types)`)].join(', ');
}

/** Paths from the root of the repository; addresses elsewhere and places in the same page are left out. */
function linksOf(page: string): string[] {
  const targets = [...read(page).matchAll(/\]\(([^)\s]+)\)/g)].map(([, target = '']) => target);
  const files = targets.filter((target) => !/^(https?:|#)/.test(target));
  return files.map((target) => posix.join(posix.dirname(page), target.replace(/#.*/, '')));
}
