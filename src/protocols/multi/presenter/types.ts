import type { MultiMessage } from '../messages';
import type { MultiServer } from '../server';
import type { MultiRecords } from '../slots';

export interface MultiTypes {
  readonly message: MultiMessage;
  readonly call: unknown;
  readonly state: MultiServer;
  readonly data: MultiRecords;
  readonly settings: unknown;
}
