import type { Protocol } from '../api/protocol.ts';
import type { PaxosMessage, ServerData, ServerState } from '../api/world.ts';
import { basicProtocol } from '../basic/adapter/index.ts';
import { BASIC_TIMEOUTS } from '../basic/timeouts.ts';
import { multiProtocol } from '../multi/adapter/index.ts';
import { MULTI_TIMEOUTS } from '../multi/timeouts.ts';
import { pmmcProtocol } from '../pmmc/adapter/index.ts';
import { PMMC_TIMEOUTS } from '../pmmc/timeouts.ts';
import type { TimeoutRules } from '../shared/timeouts.ts';
import type { ProtocolName } from './protocolTypes.ts';

const PROTOCOLS_BY_NAME: Readonly<Record<ProtocolName, Protocol>> = {
  basic: basicProtocol,
  multi: multiProtocol,
  pmmc: pmmcProtocol,
};

/** All protocols, in display order. */
export const PROTOCOLS: readonly Protocol[] = Object.values(PROTOCOLS_BY_NAME);

export const PROTOCOL_NAMES: readonly ProtocolName[] = PROTOCOLS.map(({ name }) => name);

export const getProtocol = (name: ProtocolName): Protocol => PROTOCOLS_BY_NAME[name];

const TIMEOUT_RULES: Readonly<Record<ProtocolName, TimeoutRules<object>>> = {
  basic: BASIC_TIMEOUTS,
  multi: MULTI_TIMEOUTS,
  pmmc: PMMC_TIMEOUTS,
};

export const getTimeoutRules = (name: ProtocolName): TimeoutRules<ServerState> =>
  TIMEOUT_RULES[name] as TimeoutRules<ServerState>;

/** The protocol that a server state, disk or message belongs to. */
export function getProtocolOf(value: ServerData | PaxosMessage): Protocol {
  for (const protocol of PROTOCOLS) if (protocol.recognizes(value)) return protocol;
  throw new Error(`No protocol recognizes a value with the keys ${Object.keys(value).join(', ')}`);
}
