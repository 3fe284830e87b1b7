import type { PropertyInfo, SafetyProperty } from '#protocols/api/properties/property';
import type { ProtocolName } from '#protocols/api/settings';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { KEY_VALUE_PROPERTIES } from './keyValue.ts';
import { PROPERTY_ORDER } from './order.ts';
import { SINGLE_DECREE_PROPERTIES } from './singleDecree.ts';

/** A property's description and the protocols that are checked for it. */
export interface ListedProperty extends PropertyInfo {
  readonly protocols: readonly ProtocolName[];
}

const propertiesOf = (protocol: ProtocolName): readonly SafetyProperty[] => [
  ...SINGLE_DECREE_PROPERTIES,
  ...getProtocol(protocol).invariants,
  ...KEY_VALUE_PROPERTIES,
];

/**
 * Lists the safety properties of all protocols, each once. Protocols may check the same property in
 * different ways, in which case the first protocol's description is used.
 */
function listProperties(): readonly ListedProperty[] {
  const byId = new Map<string, ListedProperty>();
  for (const protocol of PROTOCOL_NAMES)
    for (const { concerns, check, findHarm, prove, ...info } of propertiesOf(protocol)) {
      const listed = byId.get(info.id) ?? { ...info, protocols: [] };
      byId.set(info.id, { ...listed, protocols: [...listed.protocols, protocol] });
    }
  return [...new Set([...PROPERTY_ORDER, ...byId.keys()])].flatMap((id) => byId.get(id) ?? []);
}

/**
 * All safety properties, with the protocols that are checked for each. `docs/rules.md` lists them
 * with their sources.
 */
export const SAFETY_PROPERTIES = listProperties();

const propertiesByProtocol = new Map(
  PROTOCOL_NAMES.map((protocol) => {
    const own = propertiesOf(protocol);
    const properties = SAFETY_PROPERTIES.flatMap(({ protocols, ...info }) =>
      own
        .filter(({ id }) => id === info.id)
        .map((variant) => ({ ...info, ...variant, says: info.says })),
    );
    return [protocol, properties];
  }),
);

/** The properties that a cluster is checked for, in order. */
export function getClusterProperties(
  protocol: ProtocolName,
  hasClerks: boolean,
): readonly SafetyProperty[] {
  const properties = propertiesByProtocol.get(protocol) ?? [];
  return properties.filter(({ needsClerks }) => hasClerks || !needsClerks);
}
