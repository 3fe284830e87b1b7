import type { ProtocolName } from '../protocol-api/settings';
import { statecharts as basic } from '../protocols/basic/inspector/statecharts';
import { statecharts as multi } from '../protocols/multi/inspector/statecharts';
import { statecharts as pmmc } from '../protocols/pmmc/inspector/statecharts';
import type { RoleStatecharts } from '../protocols/roleStatecharts';

/** These are registered apart from the inspectors, which Home and the slides need not download. */
const STATECHARTS: Readonly<Record<ProtocolName, RoleStatecharts>> = { basic, multi, pmmc };

export const getRoleStatecharts = (protocol: ProtocolName): RoleStatecharts =>
  STATECHARTS[protocol];
