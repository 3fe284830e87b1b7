import type { ReactNode } from 'react';
import type { FixedFigureName } from '#engine/scenario/course/types';
import { CROSSED_WRITES, INSTANCES, ONE_LOG, THREE_STORES, TWO_WRITES } from './crossedWrites';
import { FixedDiagrams } from './FixedDiagrams';
import { LAST_SEAT, REPLICAS } from './goal';
import { PAXOS_LOG, RAFT_ELECTION, RAFT_ELECTION_LOG, RAFT_LOG } from './raft';
import { COMPACTED_LOG, FULL_LOG, TRANSFER, TRANSFERRED_LOG } from './snapshots';
import { BLOCKED, VETO, YES_VOTES } from './twoPhaseCommit';

export const FIXED_FIGURES: Readonly<Record<FixedFigureName, () => ReactNode>> = {
  replicas: () => <FixedDiagrams log={REPLICAS} />,
  'last-seat': () => <FixedDiagrams cluster={LAST_SEAT} />,
  veto: () => <FixedDiagrams timeline={VETO} />,
  'yes-votes': () => <FixedDiagrams cluster={YES_VOTES} />,
  blocked: () => <FixedDiagrams cluster={BLOCKED} />,
  'raft-log': () => <FixedDiagrams logs={{ 'Multi-Paxos': PAXOS_LOG, Raft: RAFT_LOG }} />,
  'raft-election': () => <FixedDiagrams timeline={RAFT_ELECTION} log={RAFT_ELECTION_LOG} />,
  snapshot: () => (
    <FixedDiagrams
      logs={{
        'The lab: three writes to k': FULL_LOG,
        'A snapshot: only the last value': COMPACTED_LOG,
      }}
    />
  ),
  'state-transfer': () => <FixedDiagrams timeline={TRANSFER} log={TRANSFERRED_LOG} />,
  'three-stores': () => <FixedDiagrams cluster={THREE_STORES} />,
  'two-writes': () => <FixedDiagrams {...TWO_WRITES} isNarrowLog />,
  'crossed-writes': () => <FixedDiagrams {...CROSSED_WRITES} isNarrowLog />,
  'one-log': () => <FixedDiagrams log={ONE_LOG} />,
  instances: () => <FixedDiagrams log={INSTANCES} />,
};
