import type { ProtocolInspector } from '../api/protocolInspector';
import type { ProtocolName } from '../api/settings';
import { basicInspector } from '../basic/inspector';
import { multiInspector } from '../multi/inspector';
import { pmmcInspector } from '../pmmc/inspector';
import type { ProtocolTypes } from '../shared/presenter';
import type { ClusterTypes } from './presenters';

const INSPECTORS: Readonly<Record<ProtocolName, ProtocolInspector<ProtocolTypes>>> = {
  basic: basicInspector,
  multi: multiInspector,
  pmmc: pmmcInspector,
};

export const getInspector = (protocol: ProtocolName): ProtocolInspector<ClusterTypes> =>
  INSPECTORS[protocol];
