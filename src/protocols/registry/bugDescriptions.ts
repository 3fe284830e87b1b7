import type { ProtocolName } from '../api/settings.ts';
import { BASIC_BUG_DESCRIPTIONS } from '../basic/bugs/descriptions.ts';
import { BASIC_KV_BUG_DESCRIPTIONS } from '../basic/kv/bugDescriptions.ts';
import { MULTI_BUG_DESCRIPTIONS } from '../multi/bugs/descriptions.ts';
import { MULTI_KV_BUG_DESCRIPTIONS } from '../multi/kv/bugDescriptions.ts';
import { PMMC_BUG_DESCRIPTIONS } from '../pmmc/bugs/descriptions.ts';
import type { BugDescriptions } from '../shared/bug.ts';

/**
 * The descriptions of the bugs of each protocol and of its key/value service. They are in a module
 * of their own, so that only the tabs of the *Details* panel have to download them.
 */
export const BUG_DESCRIPTIONS: Readonly<Record<ProtocolName, BugDescriptions>> = {
  basic: { ...BASIC_BUG_DESCRIPTIONS, ...BASIC_KV_BUG_DESCRIPTIONS },
  multi: { ...MULTI_BUG_DESCRIPTIONS, ...MULTI_KV_BUG_DESCRIPTIONS },
  pmmc: PMMC_BUG_DESCRIPTIONS,
};
