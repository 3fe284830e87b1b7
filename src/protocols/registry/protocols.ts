import type { Protocol } from '../api/protocol';
import type { PaxosMessage, ServerData, ServerState } from '../api/world';
import { basicProtocol } from '../basic/adapter';
import { BASIC_TIMEOUTS } from '../basic/timeouts';
import { multiProtocol } from '../multi/adapter';
import { MULTI_TIMEOUTS } from '../multi/timeouts';
import { pmmcProtocol } from '../pmmc/adapter';
import { PMMC_TIMEOUTS } from '../pmmc/timeouts';
import type { TimeoutRules } from '../shared/timeouts';
import type { ProtocolName } from './protocolTypes';

const PROTOCOLS_BY_NAME: Readonly<Record<ProtocolName, Protocol>> = {
  basic: basicProtocol,
  multi: multiProtocol,
  pmmc: pmmcProtocol,
};

/** In display order. */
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
