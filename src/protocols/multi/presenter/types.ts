import type { MultiMessage } from '../messages.ts';
import type { MultiServer } from '../server.ts';
import type { MultiRecords } from '../slots.ts';

export interface MultiTypes {
  readonly message: MultiMessage;
  readonly call: unknown;
  readonly state: MultiServer;
  readonly data: MultiRecords;
  readonly settings: unknown;
}
