import { LAZY_KV_SERVICE } from '../paxos/kv';
import * as service from '../paxos/kv/service';
import { basicProtocol } from '../protocols/basic/adapter';
import { multiProtocol } from '../protocols/multi/adapter';
import { pmmcProtocol } from '../protocols/pmmc/adapter';
import { registerProtocol } from '../protocols/registry';
import type { Protocol } from './protocol';
import type { ProtocolName } from './settings';

/** Importing this module registers every protocol and the key/value service. */
const ALL: Readonly<Record<ProtocolName, Protocol>> = {
  basic: basicProtocol,
  multi: multiProtocol,
  pmmc: pmmcProtocol,
};

for (const protocol of Object.values(ALL)) registerProtocol(protocol);
LAZY_KV_SERVICE.provide(service);
