import type { PmmcMessage } from '../messages';
import type { PmmcRecords, PmmcServer } from '../server';
import type { PmmcSettings } from '../settings';

export interface PmmcTypes {
  readonly message: PmmcMessage;
  readonly call: unknown;
  readonly state: PmmcServer;
  readonly data: PmmcRecords;
  readonly settings: Pick<PmmcSettings, 'improvements' | 'roles'>;
}
