import type { ProtocolName } from '../api/settings.ts';
import { statecharts as basic } from '../basic/inspector/statecharts.ts';
import { statecharts as multi } from '../multi/inspector/statecharts.ts';
import { statecharts as pmmc } from '../pmmc/inspector/statecharts.ts';
import type { RoleStatecharts } from '../shared/roleStatecharts.ts';

/** These are registered apart from the inspectors, which Home and the slides need not download. */
const STATECHARTS: Readonly<Record<ProtocolName, RoleStatecharts>> = { basic, multi, pmmc };

export const getRoleStatecharts = (protocol: ProtocolName): RoleStatecharts =>
  STATECHARTS[protocol];
