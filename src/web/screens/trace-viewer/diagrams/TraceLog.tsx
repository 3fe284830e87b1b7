import { useMemo } from 'react';
import {
  getImportedCellKey,
  getImportedLogCells,
  type ImportedLogCell,
} from '#coursework/lab-checker/verdict/logCells';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import type { LogCell, LogGridModel, LogRow } from '../../../diagrams/log/types.ts';
import { LogGrid } from '../../../diagrams/log/view/LogGrid.tsx';
import { getTextWidth } from '../../../diagrams/textWidth.ts';
import { useSession } from '../../../hooks/useSession.ts';
import { followFirstKept } from '../model/firstKept.ts';
import type { ShortNames } from '../model/shortNames.ts';
import type { StepIndex } from '../model/stepFilters.ts';
import '../../../panels/log/logPanel.css';

interface TraceLogProps {
  readonly index: StepIndex;
  readonly names: ShortNames;
  readonly selectedStep: number;
}

/**
 * Shows what each peer had promised, accepted and decided at the selected line of an imported log
 * file. The file may leave out events, so an empty cell is never labelled a hole. The file also
 * lacks the garbage-collection counters Done and Min, so each row only marks the end of the slots
 * that its peer has deleted.
 */
export function TraceLog({ index, names, selectedStep }: TraceLogProps) {
  const { trace, slots, bySlot } = index;
  const labels = useSession(({ preferences }) =>
    getProtocolLabels(trace.protocol, preferences.words),
  );
  const selectedSlot = trace.steps[selectedStep]?.position ?? null;
  const findFirstKept = useMemo(() => followFirstKept(index), [index]);
  function getBoundary(peer: number): LogRow['boundary'] {
    if (!findFirstKept) return undefined;
    const column = findFirstKept(peer, selectedStep);
    return { column, slot: slots[column] ?? (slots.at(-1) ?? 0) + 1 };
  }
  const model: LogGridModel = {
    boundaryName: findFirstKept ? 'First kept' : undefined,
    slotTerm: labels.position,
    chosenHeading: null,
    fields: [],
    rows: trace.names.map((name, i) => ({
      id: i + 1,
      name: names.peer(i + 1),
      accessibleName: name,
      detail: '',
      boundary: getBoundary(i + 1),
      values: [],
    })),
    columnCount: slots.length,
    isOpenEnded: false,
    getColumn(column) {
      const slot = slots[column] as number;
      const steps = (bySlot.get(slot) ?? []).flatMap((step) =>
        step <= selectedStep ? (trace.steps[step] ?? []) : [],
      );
      const cells = getImportedLogCells({ ...trace, steps }, steps.length - 1);
      return {
        slot,
        accessibleName: `${labels.Position} ${slot}`,
        isFocused: slot === selectedSlot,
        cells: trace.names.map((name, i) =>
          buildCell(
            `${name}, ${labels.position} ${slot}`,
            cells.get(getImportedCellKey(i + 1, slot)),
            labels,
            names,
          ),
        ),
      };
    },
    // A ballot may contain its peer's name.
    valueWidth: 5 + Math.max(...trace.names.map((_, i) => getTextWidth(names.peer(i + 1)))),
    notes: [],
    footerLines: 0,
  };
  return (
    <section className="log-panel" aria-label="Log at the selected line">
      <LogGrid
        model={model}
        density="compact"
        focusColumn={selectedSlot === null ? null : slots.indexOf(selectedSlot)}
      />
    </section>
  );
}

function buildCell(
  name: string,
  cell: ImportedLogCell | undefined,
  labels: ProtocolLabels,
  names: ShortNames,
): LogCell {
  if (!cell)
    return {
      kind: 'empty',
      accessibleName: `${name}, nothing logged`,
      value: null,
      detail: '',
      status: '',
    };
  const { state } = cell;
  const stateLabel = state === 'proposed' || state === 'forgotten' ? state : labels[state];
  const value = cell.value === null ? null : names.value(cell.value);
  const ballot = cell.ballot === null || state === 'decided' ? '' : names.ballot(cell.ballot);
  return {
    kind: state,
    accessibleName: `${name}, ${stateLabel}${ballot && ` ${ballot}`}${value ? `: ${value.text}` : ''}`,
    value,
    detail: ballot,
    status: stateLabel,
  };
}
