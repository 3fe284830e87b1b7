import type { ProtocolName } from '../api/settings';
import { statecharts as basic } from '../basic/inspector/statecharts';
import { statecharts as multi } from '../multi/inspector/statecharts';
import { statecharts as pmmc } from '../pmmc/inspector/statecharts';
import type { RoleStatecharts } from '../shared/roleStatecharts';

/** These are registered apart from the inspectors, which Home and the slides need not download. */
const STATECHARTS: Readonly<Record<ProtocolName, RoleStatecharts>> = { basic, multi, pmmc };

export const getRoleStatecharts = (protocol: ProtocolName): RoleStatecharts =>
  STATECHARTS[protocol];
