import type { ProtocolName } from '../api/settings.ts';
import { statecharts as basic } from '../basic/inspector/statecharts.ts';
import { statecharts as multi } from '../multi/inspector/statecharts.ts';
import { statecharts as pmmc } from '../pmmc/inspector/statecharts.ts';
import type { RoleStatecharts } from '../shared/roleStatecharts.ts';

/**
 * The state machines of each protocol's roles, for display. They are registered separately from the
 * protocols' code for the Inspector panel, so that the home page and the slides do not have to
 * download that code.
 */
const STATECHARTS: Readonly<Record<ProtocolName, RoleStatecharts>> = { basic, multi, pmmc };

export const getRoleStatecharts = (protocol: ProtocolName): RoleStatecharts =>
  STATECHARTS[protocol];
