import type { ProtocolInspector } from '../api/protocolInspector.ts';
import type { ProtocolName } from '../api/settings.ts';
import { basicInspector } from '../basic/inspector/index.ts';
import { multiInspector } from '../multi/inspector/index.ts';
import { pmmcInspector } from '../pmmc/inspector/index.ts';
import type { ProtocolTypes } from '../shared/presenter.ts';
import type { ClusterTypes } from './presenters.ts';

const INSPECTORS: Readonly<Record<ProtocolName, ProtocolInspector<ProtocolTypes>>> = {
  basic: basicInspector,
  multi: multiInspector,
  pmmc: pmmcInspector,
};

export const getInspector = (protocol: ProtocolName): ProtocolInspector<ClusterTypes> =>
  INSPECTORS[protocol];
