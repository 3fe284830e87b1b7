import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { estimateEventCount } from '../estimateLength.ts';
import { buildCatalogue, type CatalogueEntry, withoutSearchTexts } from './catalogue.ts';
import { decodeScenario } from './decode.ts';
import { buildPlaylistJsonSchema, buildScenarioJsonSchema } from './jsonSchema.ts';

const folder = 'public/scenarios';
const ids = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.json') && path !== 'index.json')
  .map((path) => path.slice(0, -'.json'.length));
const files = new Map(ids.map((id) => [id, readFileSync(`${folder}/${id}.json`, 'utf8')]));
const { scenarios: entries } = published(`${folder}/index.json`) as {
  scenarios: readonly CatalogueEntry[];
};
const eventsOf = new Map(entries.map(({ id, events = 0 }) => [id, events]));
const catalogue = buildCatalogue(files, (_, id) => eventsOf.get(id) ?? 0);
/** Longer scenarios take seconds each. Their length is counted when the catalogue is generated. */
const SHORT = 900;

function published(path: string): unknown {
  return JSON.parse(readFileSync(path, 'utf8'));
}

describe('generated files are up to date (otherwise run npm run schema)', () => {
  test('public/scenario.schema.json', () => {
    expect(published('public/scenario.schema.json')).toEqual(plain(buildScenarioJsonSchema()));
  });

  test('public/order.schema.json', () => {
    expect(published('public/order.schema.json')).toEqual(plain(buildPlaylistJsonSchema()));
  });

  test('public/scenarios/index.json', () => {
    expect(entries).toEqual(catalogue);
  });

  test('public/short-index.json', () => {
    expect(published('public/short-index.json')).toEqual({
      scenarios: withoutSearchTexts(entries),
    });
  });

  test.each(entries.filter(({ events = SHORT }) => events < SHORT))(
    '$id has about $events events',
    { tags: ['slow'] },
    ({ id, events }) => {
      const decoded = decodeScenario(files.get(id) ?? '');
      expect(decoded.ok && estimateEventCount(decoded.scenario)).toBe(events);
    },
  );
});

describe('every published scenario', () => {
  test.each(ids)('%s is valid and has a summary', (id) => {
    const decoded = decodeScenario(files.get(id) ?? '');
    expect(decoded.ok || `${decoded.pointer}: ${decoded.reason}`).toBe(true);
    expect(decoded.ok && decoded.scenario.summary).toMatch(/\w{3}/);
  });

  test.each(ids)('%s names the schema for an editor', (id) => {
    const up = '../'.repeat(id.split('/').length);
    expect(JSON.parse(files.get(id) ?? '')).toMatchObject({
      $schema: `${up}scenario.schema.json`,
    });
  });
});

test.each(ids.filter((id) => id.startsWith('mit-paxos/')))('%s ends with a safety check', (id) => {
  const decoded = decodeScenario(files.get(id) ?? '');
  const last = decoded.ok ? decoded.scenario.script.at(-1) : undefined;
  expect(last).toEqual({ verb: 'expect', arg: { safe: true } });
});

describe('the catalogue', () => {
  test('gives the impact of every bug lesson', () => {
    const bugs = catalogue.filter(({ id }) => id.startsWith('bugs/'));
    expect(catalogue.filter(({ breaks }) => breaks)).toEqual(bugs);
    const breaksOf = (name: string) => bugs.find(({ id }) => id === `bugs/${name}`)?.breaks;
    expect(breaksOf('small-quorum')).toBe('safety');
    expect(breaksOf('gives-up')).toBe('progress');
    expect(breaksOf('asks-twice')).toBe('nothing');
  });
});

test('the opening comes first, and all titles are unique', () => {
  expect(catalogue[0]).toMatchObject({ id: 'opening', group: 'Start here' });
  expect(new Set(catalogue.map((entry) => entry.title)).size).toBe(catalogue.length);
});

function plain(value: object): unknown {
  return JSON.parse(JSON.stringify(value));
}
