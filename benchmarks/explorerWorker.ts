import { parentPort } from 'node:worker_threads';
import { createActorSpace } from '../src/engine/safety/explorer/actors/actorSpace.ts';
import { paxosRegister } from '../src/engine/safety/explorer/models/paxosRegister.testkit.ts';
import { createSearch } from '../src/engine/safety/explorer/search.ts';
import { getCpuTimeMs } from './cpu.ts';

const search = createSearch(createActorSpace(paxosRegister(3, 3)), { now: getCpuTimeMs });
search.run({});
parentPort?.postMessage(search.result);
