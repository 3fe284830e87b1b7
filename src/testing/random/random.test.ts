import { describe } from 'vitest';
import { testKeyValue } from './randomKv.testkit.ts';
import { testLibrary } from './randomLibrary.testkit.ts';
import { testMultiPaxos } from './randomMulti.testkit.ts';
import { testPmmc } from './randomPmmc.testkit.ts';
import { Effort } from './randomRun.testkit.ts';

// A few random runs of each kind. `random.slow.test.ts` has many more.

const effort = new Effort(0.025, 0);

describe('the library', () => testLibrary(effort));
describe('the key/value service on the library', { tags: ['slow'] }, () => testKeyValue(effort));
describe('Multi-Paxos', () => testMultiPaxos(effort));
describe('PMMC', { tags: ['slow'] }, () => testPmmc(effort));
