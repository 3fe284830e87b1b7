import { Fragment, type ReactNode } from 'react';
import type { ServerSlot } from '#engine/session/views/inspector';
import type { NamedSlotList, SlotListsBlock } from '#protocols/shared/detailBlocks';
import { SelectionLink } from './links/SelectionLink.tsx';

/** A server's state in the notation of the CS 505 lecture slides. */
export function SlotLists({ block, subject }: { block: SlotListsBlock; subject: ServerSlot }) {
  return (
    <div className="slides">
      <dl className="slides-pair">
        {block.variables.map(({ name, value, note }) => (
          <Line key={name} name={name}>
            <b className="mono">{value}</b>
            {note && ' '}
            {note && <span className="slides-word">{note}</span>}
          </Line>
        ))}
      </dl>
      <dl className="slides-lists">
        {block.lists.map((list) => (
          <Line key={list.name} name={list.name}>
            <SlotEntries list={list} subject={subject} />
          </Line>
        ))}
      </dl>
    </div>
  );
}

function Line({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div className="slides-line">
      <dt>{name}:</dt> <dd>{children}</dd>
    </div>
  );
}

/** Renders a map such as {2 → (B, 1.S2), … and 7 more}. Each entry links to its slot. */
function SlotEntries({ list, subject }: { list: NamedSlotList; subject: ServerSlot }) {
  const { entries, earlier, later, state = 'asked', cleared = 0 } = list;
  const { server, seq: currentSlot } = subject;
  const parts: ReactNode[] = [
    ...(cleared > 0 ? [<i key="cleared">{cleared === 1 ? '1' : `1–${cleared}`} cleared</i>] : []),
    ...(earlier > 0 ? [<i key="earlier">… {earlier} more</i>] : []),
    ...entries.map(([slot, entry]) => (
      <span
        key={slot}
        className="slots-entry"
        data-state={slot === currentSlot ? state : undefined}
      >
        <SelectionLink target={{ kind: 'cell', server, seq: slot }}>
          {slot} → {entry}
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
