import { useMemo } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { getPartitionGroups } from '../../session/selectors/partitionGroups';
import type { PartitionSides } from './geometry/partitionSides';

/** The result keeps its identity until the partition changes. */
export function usePartitionSides(): PartitionSides {
  const text = useSession(({ snapshot }) => JSON.stringify(getPartitionGroups(snapshot.world)));
  return useMemo(() => JSON.parse(text) as PartitionSides, [text]);
}
