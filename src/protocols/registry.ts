import type { Protocol, ProtocolTraits } from '../cluster/protocol';
import type { ProtocolName } from '../cluster/settings';
import type { PaxosMessage, ServerData } from '../cluster/world';
import { type Lazy, lazy } from '../lib/lazy';
import { basicProtocol } from './basic/adapter';
import { basicTraits as ofBasic } from './basic/adapter/traits';
import { multiTraits as ofMulti } from './multi/adapter/traits';
import { pmmcTraits as ofPmmc } from './pmmc/adapter/traits';

export const PROTOCOL_TRAITS: Readonly<Record<ProtocolName, ProtocolTraits>> = {
  basic: ofBasic,
  multi: ofMulti,
  pmmc: ofPmmc,
};

export const PROTOCOL_NAMES = Object.keys(PROTOCOL_TRAITS) as readonly ProtocolName[];

/**
 * Basic Paxos is in the initial bundle. Other protocols load with the first scenario that uses
 * them.
 */
const LAZY_PROTOCOLS: Readonly<Record<ProtocolName, Lazy<Protocol>>> = {
  basic: lazy<Protocol>('the library', async () => basicProtocol),
  multi: lazy<Protocol>('Multi-Paxos', async () => (await import('./multi/adapter')).multiProtocol),
  pmmc: lazy<Protocol>('PMMC', async () => (await import('./pmmc/adapter')).pmmcProtocol),
};

export const registerProtocol = (protocol: Protocol) =>
  LAZY_PROTOCOLS[protocol.name].provide(protocol);

registerProtocol(basicProtocol);

export const loadProtocol = (name: ProtocolName) => LAZY_PROTOCOLS[name].load();

/** @throws NotLoadedError if the protocol has not been loaded */
export const getProtocol = (name: ProtocolName): Protocol => LAZY_PROTOCOLS[name].get();

export const getLoadedProtocols = (): readonly Protocol[] =>
  PROTOCOL_NAMES.flatMap((name) => LAZY_PROTOCOLS[name].peek() ?? []);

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
