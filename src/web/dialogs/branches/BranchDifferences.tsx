import type { ReactNode } from 'react';
import { listDifferentChoices } from '#engine/history/differentChoices';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { getProtocol } from '#protocols/registry/protocols';
import { ValueChip } from '../../design-system/ValueChip.tsx';
import { usePageSession, useSession } from '../../hooks/useSession.ts';

const MAX_LISTED_SLOTS = 8;

/**
 * Lists the slots in which the branch `id` chose a different value than the branch on screen. Each
 * branch is compared as of its latest event.
 */
export function BranchDifferences({ id }: { readonly id: number }): ReactNode {
  const { branches } = usePageSession();
  const scenario = useSession((state) => state.scenario);
  const shown = useSession((state) => state.branches.find(({ isCurrent }) => isCurrent));
  const [own, compared] = [id, shown?.id ?? id].map((one) => branches.read(one)?.getLastSnapshot());
  if (!own || !compared) return null;
  const differences = listDifferentChoices(own.facts, compared.facts);
  const { slotName } = getProtocol(own.protocol);
  const unlisted = differences.length - MAX_LISTED_SLOTS;
  return (
    <div className="branches-differences">
      {differences.slice(0, MAX_LISTED_SLOTS).map(({ slot, value, insteadOf }) => (
        <p key={slot}>
          {slotName} {slot}: <ValueChip {...getValueBadge(scenario, value)} /> instead of{' '}
          <ValueChip {...getValueBadge(scenario, insteadOf)} />
        </p>
      ))}
      {unlisted > 0 && <p>and {unlisted} more</p>}
      {differences.length === 0 && (
        <p className="branches-origin">So far, no value differs from the shown branch.</p>
      )}
    </div>
  );
}
