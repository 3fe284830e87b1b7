import { expect, test } from 'vitest';
import { createExportFileName } from './saving/sessionExport.ts';

test.each([
  ['Two proposers: a race!', 'two-proposers-a-race'],
  ['共识 <img src=x>', '共识-img-src-x'],
  ['Größe U\u0308bung', 'größe-übung'],
  ['सहमति שלום', 'सहमति-שלום'],
  ['../a\\b\u0000\u202ec', 'a-b-c'],
  ['❤️ ?', 'run'],
  [`a${'𠮷'.repeat(40)}`, `a${'𠮷'.repeat(29)}`],
])('the file name for %j', (title, name) => {
  expect(createExportFileName(title, '.json')).toBe(`paxoscope-${name}.json`);
});
