import { describe } from 'vitest';
import { TEST_SCALE } from '../../lib/scale.testkit';
import { testKeyValue } from './randomKv.testkit';
import { testLibrary } from './randomLibrary.testkit';
import { testMultiPaxos } from './randomMulti.testkit';
import { testPmmc } from './randomPmmc.testkit';
import { Effort } from './randomRun.testkit';

// The random runs of `random.test.ts`, many more and with other seeds.

const effort = new Effort(0.3 * TEST_SCALE, 1);

describe('the library', () => testLibrary(effort));
describe('the key/value service on the library', () => testKeyValue(effort));
describe('Multi-Paxos', () => testMultiPaxos(effort));
describe('PMMC', () => testPmmc(effort));
