import { describe } from 'vitest';
import { testKeyValue } from './randomKv.testkit';
import { testLibrary } from './randomLibrary.testkit';
import { testMultiPaxos } from './randomMulti.testkit';
import { testPmmc } from './randomPmmc.testkit';
import { Effort } from './randomRun.testkit';

// The random runs of `random.test.ts`, many more and with other seeds. That file is their sample.

const effort = new Effort(0.3, 1);

describe('the library', { tags: ['soak'] }, () => testLibrary(effort));
describe('the key/value service on the library', { tags: ['soak'] }, () => testKeyValue(effort));
describe('Multi-Paxos', { tags: ['soak'] }, () => testMultiPaxos(effort));
describe('PMMC', { tags: ['soak'] }, () => testPmmc(effort));
