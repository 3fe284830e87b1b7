import type { ProtocolName } from '../cluster/settings';
import type { ProtocolTypes } from '../paxos/presenter';
import { basicInspector } from './basic/inspector';
import { multiInspector } from './multi/inspector';
import { pmmcInspector } from './pmmc/inspector';
import type { ClusterTypes } from './presenters';
import type { ProtocolInspector } from './protocolInspector';

const INSPECTORS: Readonly<Record<ProtocolName, ProtocolInspector<ProtocolTypes>>> = {
  basic: basicInspector,
  multi: multiInspector,
  pmmc: pmmcInspector,
};

export const getInspector = (protocol: ProtocolName): ProtocolInspector<ClusterTypes> =>
  INSPECTORS[protocol];
