import { getValueBadge } from '#engine/narration/facts/valueBadges';
import {
  COMPARED_VARIANTS,
  type ComparedVariant,
  type ComparisonResult,
} from '#engine/session/sandbox/compareProtocols';
import { getChipWidth } from '../../diagrams/log/sizes';
import type { LogCell, LogGridModel } from '../../diagrams/log/types';
import { LogGrid } from '../../diagrams/log/view/LogGrid';
import { useSession } from '../../hooks/useSession';
import { useProtocolTerms } from '../../hooks/useVocabulary';

interface VariantLogsProps {
  readonly results: ReadonlyMap<ComparedVariant, ComparisonResult>;
}

/** The values that each protocol variant chose. Entries count from 1, whatever the first slot. */
export function VariantLogs({ results }: VariantLogsProps) {
  const scenario = useSession((state) => state.scenario);
  const { chosen } = useProtocolTerms();
  function buildCell(variant: ComparedVariant, index: number): LogCell {
    const entry = results.get(variant)?.log[index] ?? null;
    const value = entry === null ? null : getValueBadge(scenario, entry);
    const state = value ? `${chosen} ${value.text}` : `nothing ${chosen}`;
    return {
      kind: value ? 'chosen' : 'empty',
      accessibleName: `${variant.name}, entry ${index + 1}, ${results.has(variant) ? state : 'running'}`,
      value,
      detail: '',
      status: value ? `★ ${chosen}` : '',
    };
  }
  const model: LogGridModel = {
    slotTerm: 'entry',
    chosenHeading: null,
    fields: [],
    rows: COMPARED_VARIANTS.map((variant, id) => ({
      id,
      name: variant.name,
      accessibleName: variant.name,
      detail: results.has(variant) ? '' : 'running…',
      values: [],
    })),
    columnCount: Math.max(0, ...[...results.values()].map(({ log }) => log.length)),
    isOpenEnded: true,
    getColumn: (index) => ({
      slot: index + 1,
      accessibleName: `Entry ${index + 1}`,
      cells: COMPARED_VARIANTS.map((variant) => buildCell(variant, index)),
    }),
    // "majority-accepted" needs a wider cell.
    valueWidth: getChipWidth(`★ ${chosen}`),
    notes: [],
    footerLines: 1,
  };
  return (
    <section className="compare-logs" aria-label="Logs">
      <h3>What each log looks like</h3>
      <LogGrid model={model} density="compact" hasAutoHeight focusColumn={0} />
    </section>
  );
}
