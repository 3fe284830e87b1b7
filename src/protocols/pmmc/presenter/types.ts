import type { PmmcMessage } from '../messages.ts';
import type { PmmcRecords, PmmcServer } from '../server.ts';
import type { PmmcSettings } from '../settings.ts';

export interface PmmcTypes {
  readonly message: PmmcMessage;
  readonly call: unknown;
  readonly state: PmmcServer;
  readonly data: PmmcRecords;
  readonly settings: Pick<PmmcSettings, 'improvements' | 'roles'>;
}
