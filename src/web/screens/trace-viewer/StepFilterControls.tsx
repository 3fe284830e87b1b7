import { bisectLeft } from 'd3-array';
import type { ImportedViolation } from '#coursework/lab-checker/properties/property';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import type { StepFilter, StepIndex } from './model/stepFilters.ts';

interface Props {
  readonly index: StepIndex;
  readonly filter: StepFilter;
  /**
   * The violation that the *Explanation* filter shows. Without a violation, that filter is not
   * offered.
   */
  readonly violation: ImportedViolation | undefined;
  readonly selectedSlot: number | null;
  onChange(filter: StepFilter): void;
}

/**
 * How many slots on each side of the current one the filter offers. The user can reach the others
 * with the search field.
 */
const SLOT_RADIUS = 200;

export function StepFilterControls({ index, filter, violation, selectedSlot, onChange }: Props) {
  const { trace, slots, hasHeartbeats } = index;
  const { Position } = getProtocolLabels(trace.protocol);
  const at = bisectLeft(slots, filter.type === 'slot' ? filter.slot : (selectedSlot ?? 0));
  const options = new Map<string, { label: string; filter: StepFilter }>();
  const add = (label: string, option: StepFilter) =>
    options.set(getKey(option), { label, filter: option });
  if (violation) add('Explanation', { type: 'explanation', violation });
  add(`All ${trace.unit}s`, { type: 'all' });
  if (hasHeartbeats) add('All but heartbeats', { type: 'no-heartbeats' });
  for (const slot of slots.slice(Math.max(0, at - SLOT_RADIUS), at + SLOT_RADIUS))
    add(`${Position} ${slot}`, { type: 'slot', slot });
  return (
    <select
      className="select"
      aria-label="Show"
      value={getKey(filter)}
      onChange={({ target }) => onChange(options.get(target.value)?.filter ?? filter)}
    >
      {[...options].map(([key, { label }]) => (
        <option key={key} value={key}>
          {label}
        </option>
      ))}
    </select>
  );
}

const getKey = (filter: StepFilter) =>
  filter.type === 'slot' ? `slot ${filter.slot}` : filter.type;
