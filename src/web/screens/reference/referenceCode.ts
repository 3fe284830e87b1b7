import { groups } from 'd3-array';
import type { ProtocolName } from '#protocols/api/settings';
import { getPseudocodeWithClient } from '#protocols/registry/pseudocode';
import type { RolePseudocode } from '#protocols/shared/pseudocode';

/** What the reference page shows of one protocol. */
export interface ReferenceCode {
  /** The servers' roles and the client, without the lines of optional features. */
  readonly roles: readonly RolePseudocode[];
  /** The names of the optional features whose lines are left out of `roles`. */
  readonly extensions: readonly string[];
  readonly legends: readonly string[];
}

export function getReferenceCode(protocol: ProtocolName): ReferenceCode {
  const allRoles = getPseudocodeWithClient(protocol);
  // Keep the roles that a slide shows together next to each other here too.
  const roles = groups(allRoles, ({ page }) => page)
    .flatMap(([, onPage]) => onPage)
    .map((role) => ({ ...role, lines: role.lines.filter(({ extension }) => !extension) }))
    .filter(({ lines }) => lines.length > 0);
  const allLines = allRoles.flatMap(({ lines }) => lines);
  return {
    roles,
    extensions: [...new Set(allLines.flatMap(({ extension }) => extension ?? []))],
    legends: [...new Set(roles.flatMap(({ legend }) => legend ?? []))],
  };
}
