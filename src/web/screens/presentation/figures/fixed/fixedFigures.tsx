import type { ReactNode } from 'react';
import type { FixedFigureName } from '#engine/scenario/course/types';
import { BYZANTINE_QUORUMS } from './byzantine.ts';
import { CROSSED_WRITES, INSTANCES, ONE_LOG, THREE_STORES, TWO_WRITES } from './crossedWrites.ts';
import { FixedDiagrams } from './FixedDiagrams.tsx';
import { LAST_SEAT, REPLICAS } from './goal.ts';
import { PAXOS_LOG, RAFT_ELECTION, RAFT_ELECTION_LOG, RAFT_LOG } from './raft.ts';
import {
  HISTORY_IN_PAXOS,
  HISTORY_IN_RAFT,
  SAME_ELECTION,
  SAME_ELECTION_LOG,
} from './sameHistory.ts';
import { COMPACTED_LOG, FULL_LOG, TRANSFER, TRANSFERRED_LOG } from './snapshots.ts';
import { BLOCKED, VETO, YES_VOTES } from './twoPhaseCommit.ts';

export const FIXED_FIGURES: Readonly<Record<FixedFigureName, () => ReactNode>> = {
  replicas: () => <FixedDiagrams log={REPLICAS} />,
  'last-seat': () => <FixedDiagrams cluster={LAST_SEAT} />,
  veto: () => <FixedDiagrams cluster={VETO} />,
  'yes-votes': () => <FixedDiagrams cluster={YES_VOTES} />,
  blocked: () => <FixedDiagrams cluster={BLOCKED} />,
  'raft-log': () => <FixedDiagrams logs={{ 'Multi-Paxos': PAXOS_LOG, Raft: RAFT_LOG }} />,
  'raft-election': () => <FixedDiagrams timeline={RAFT_ELECTION} log={RAFT_ELECTION_LOG} />,
  snapshot: () => (
    <FixedDiagrams
      logs={{
        'DSLabs: three writes to k': FULL_LOG,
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
  'raft-same-history': () => (
    <FixedDiagrams logs={{ 'Multi-Paxos': HISTORY_IN_PAXOS, Raft: HISTORY_IN_RAFT }} />
  ),
  'raft-same-election': () => <FixedDiagrams timeline={SAME_ELECTION} log={SAME_ELECTION_LOG} />,
  'byzantine-quorums': () => <FixedDiagrams cluster={BYZANTINE_QUORUMS} />,
};
