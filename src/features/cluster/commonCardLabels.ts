import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';

/** The server card labels that all protocols share. */
export interface CommonCardLabels {
  /** Accessible name, such as "S1, up, deaf". */
  readonly name: string;
  readonly status: 'up' | 'crashed' | 'paused';
  readonly deaf: boolean;
  /** The state of the focused instance or slot. */
  readonly state: 'untouched' | 'promised' | 'accepted' | 'decided' | 'forgotten' | 'lost';
}

export const EMPTY_PLACEHOLDER = '–';

export function getCommonCardLabels(
  server: Address,
  status: CommonCardLabels['status'],
  deaf: boolean,
): Pick<CommonCardLabels, 'name' | 'status' | 'deaf'> {
  return { name: `${formatAddress(server)}, ${status}${deaf ? ', deaf' : ''}`, status, deaf };
}
