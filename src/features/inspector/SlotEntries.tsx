import { Fragment, type ReactNode } from 'react';
import type { SlotList } from '../../paxos/slotLists';
import type { Address } from '../../sim/address';
import { SelectionLink } from './SelectionLink';

interface SlotEntriesProps<T> {
  readonly server: Address;
  /** The focused slot. */
  readonly focus: number;
  readonly list: SlotList<T>;
  readonly format: (entry: T) => string;
  /** Determines the colour of the focused entry. */
  readonly state?: 'accepted' | 'decided';
  /** Slots up to and including this one are garbage-collected. */
  readonly cleared?: number;
}

/** Renders a map such as {2 → (B, 1.S2), … and 7 more}. Each entry links to its slot. */
export function SlotEntries<T>({
  server,
  focus,
  list: { entries, earlier, later },
  format,
  state,
  cleared = 0,
}: SlotEntriesProps<T>) {
  const parts: ReactNode[] = [
    ...(cleared > 0 ? [<i key="cleared">{cleared === 1 ? '1' : `1–${cleared}`} cleared</i>] : []),
    ...(earlier > 0 ? [<i key="earlier">… {earlier} more</i>] : []),
    ...entries.map(([slot, entry]) => (
      <span
        key={slot}
        className="slots-entry"
        data-state={slot === focus ? (state ?? 'asked') : undefined}
      >
        <SelectionLink target={{ kind: 'cell', server, seq: slot }}>
          {slot} → {format(entry)}
        </SelectionLink>
      </span>
    )),
    ...(later > 0 ? [<i key="later">… and {later} more</i>] : []),
  ];
  // Keep each brace and comma on the same line as its entry.
  return (
    <span className="slots mono">
      {parts.length === 0 && '{}'}
      {parts.map((part, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts are identified by position
        <Fragment key={i}>
          <span className="slots-part">
            {i === 0 && '{'}
            {part}
            {i === parts.length - 1 ? '}' : ','}
          </span>{' '}
        </Fragment>
      ))}
    </span>
  );
}
