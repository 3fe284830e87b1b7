import type { Ballot } from '../shared/ballot.ts';
import type { Value } from '../shared/value.ts';
import type { PmmcConfiguration } from './configuration.ts';
import type { PmmcMessage, WithOrigin } from './messages.ts';

/** A network message, or a local command between a leader and its scouts and commanders. */
export type PmmcRoleMessage = PmmcMessage | LocalCommand;

export type LocalCommand =
  /** The leader spawns a scout. */
  | {
      readonly kind: 'scout';
      readonly ballot: Ballot;
      readonly configuration: PmmcConfiguration;
    }
  /** The leader spawns a commander. */
  | (WithOrigin & {
      readonly kind: 'commander';
      readonly ballot: Ballot;
      readonly slot: number;
      readonly value: Value;
      readonly configuration: PmmcConfiguration;
    })
  /** A commander has finished. */
  | (WithOrigin & { readonly kind: 'done'; readonly slot: number; readonly value: Value });

/** The address to which a role sends a message for another role on the same server. */
export const LOCAL_ADDRESS = 0;

export function isLocalCommand(roleMessage: PmmcRoleMessage): roleMessage is LocalCommand {
  return !('protocol' in roleMessage);
}
