import * as v from 'valibot';
import type { OptionDefinitions } from '../../api/optionDefinitions.ts';
import { DEFAULT_MULTI_SETTINGS, type MultiSettings } from '../settings.ts';

export type MultiOptions = Pick<MultiSettings, 'sync'>;

export const MULTI_OPTIONS: OptionDefinitions<MultiOptions> = {
  sync: {
    default: DEFAULT_MULTI_SETTINGS.sync,
    description:
      'how a server gets the decisions that it missed. heartbeats (default): the leader sends them after the server’s heartbeat reply; logs: in addition, every accept and every reply to one carries its sender’s decided entries.',
    createSchema: () => v.picklist(['heartbeats', 'logs'], 'expected "heartbeats" or "logs"'),
  },
};
