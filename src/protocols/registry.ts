import type { Protocol } from '../cluster/protocol';
import type { ProtocolName } from '../cluster/settings';
import type { PaxosMessage, ServerData } from '../cluster/world';
import { basicProtocol } from './basic/adapter';
import { multiProtocol } from './multi/adapter';
import { pmmcProtocol } from './pmmc/adapter';

export const PROTOCOL_TRAITS: Readonly<Record<ProtocolName, Protocol>> = {
  basic: basicProtocol,
  multi: multiProtocol,
  pmmc: pmmcProtocol,
};

export const PROTOCOL_NAMES = Object.keys(PROTOCOL_TRAITS) as readonly ProtocolName[];

export const PROTOCOLS: readonly Protocol[] = Object.values(PROTOCOL_TRAITS);

export const getProtocol = (name: ProtocolName): Protocol => PROTOCOL_TRAITS[name];

/** The protocol that a server state, disk or message belongs to. */
export function getProtocolOf(data: ServerData | PaxosMessage): Protocol {
  return getProtocol(detectProtocolName(data));
}

/**
 * Newer protocols tag their data with a name. Those from the first release are recognized by shape.
 */
function detectProtocolName(data: ServerData | PaxosMessage): ProtocolName {
  if ('protocol' in data) return data.protocol as ProtocolName;
  return 'seq' in data || 'instances' in data ? 'basic' : 'multi';
}
