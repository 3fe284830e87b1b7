import { parentPort } from 'node:worker_threads';
import { createActorSpace } from '../src/engine/safety/explorer/actors/actorSpace';
import { paxosRegister } from '../src/engine/safety/explorer/models/paxosRegister.testkit';
import { createSearch } from '../src/engine/safety/explorer/search';
import { getCpuTimeMs } from './cpu';

const search = createSearch(createActorSpace(paxosRegister(3, 3)), { now: getCpuTimeMs });
search.run({});
parentPort?.postMessage(search.result);
