import { buildLogModel } from '../../../diagrams/log/model/buildLogModel';
import { describeHoles } from '../../../diagrams/log/model/logNotes';
import type { LogHighlight } from '../../../diagrams/log/types';
import { LogGrid } from '../../../diagrams/log/view/LogGrid';
import { useSession } from '../../../hooks/useSession';
import { useProtocolTerms } from '../../../hooks/useVocabulary';
import type { ComparisonSide } from './BranchComparison';
import type { ReplicaComparison, SlotComparison } from './compareBranches';

interface BranchLogProps {
  readonly side: ComparisonSide;
  readonly slots: readonly SlotComparison[];
  readonly stores: readonly ReplicaComparison[];
}

const mark = (item?: { readonly differs: boolean }): LogHighlight | undefined =>
  item?.differs ? 'difference' : undefined;

/** One branch's log and stores, with the differences from the other branch marked. */
export function BranchLog({ side: { snapshot, name }, slots, stores }: BranchLogProps) {
  const scenario = useSession((state) => state.scenario);
  const labels = useProtocolTerms();
  if (slots.length === 0) return null;
  const find = (slot: number) => slots.find(({ seq }) => seq === slot);
  const model = buildLogModel({
    snapshot,
    scenario,
    labels,
    slots: slots.map(({ seq }) => seq),
    fields: ['store'],
    notes: [describeHoles],
    showsChosen: true,
    showsGarbageCollection: false,
    highlights: {
      cell: (server, slot) => mark(find(slot)?.cells[server - 1]),
      chosen: (slot) => mark(find(slot)?.chosen),
      part: (server, part) => (part === 'store' ? mark(stores[server - 1]) : undefined),
    },
  });
  const firstDifference = Math.max(
    0,
    slots.findIndex(({ differs }) => differs),
  );
  return (
    <section aria-label={`Log of ${name}`}>
      <LogGrid model={model} density="compact" hasAutoHeight focusColumn={firstDifference} />
    </section>
  );
}
