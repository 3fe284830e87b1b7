import { describe } from 'vitest';
import { testKeyValue } from './randomKv.testkit.ts';
import { testLibrary } from './randomLibrary.testkit.ts';
import { testMultiPaxos } from './randomMulti.testkit.ts';
import { testPmmc } from './randomPmmc.testkit.ts';
import { Effort } from './randomRun.testkit.ts';

// The random runs of `random.test.ts`, many more and with other seeds. That file is their sample.

const effort = new Effort(0.3, 1);

describe('the library', { tags: ['soak'] }, () => testLibrary(effort));
describe('the key/value service on the library', { tags: ['soak'] }, () => testKeyValue(effort));
describe('Multi-Paxos', { tags: ['soak'] }, () => testMultiPaxos(effort));
describe('PMMC', { tags: ['soak'] }, () => testPmmc(effort));
