import type { Protocol } from '../api/protocol';
import type { PaxosMessage, ServerData } from '../api/world';
import { basicProtocol } from '../basic/adapter';
import { multiProtocol } from '../multi/adapter';
import { pmmcProtocol } from '../pmmc/adapter';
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

/** The protocol that a server state, disk or message belongs to. */
export function getProtocolOf(value: ServerData | PaxosMessage): Protocol {
  for (const protocol of PROTOCOLS) if (protocol.recognizes(value)) return protocol;
  throw new Error(`No protocol recognizes a value with the keys ${Object.keys(value).join(', ')}`);
}
