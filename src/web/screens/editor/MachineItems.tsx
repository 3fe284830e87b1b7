import type { ReactNode } from 'react';
import { type DraftStop, isDraftQuestion } from '#engine/history/lessonDraft';
import type { PeerName } from '#engine/scenario/format/index';
import { MenuHeading, MenuItem } from '../../design-system/Menu.tsx';
import type { DraftDisplay } from '../../slides/useDraftDisplay.ts';

interface MachineItemsProps {
  readonly preview: DraftDisplay;
  onChange(stops: readonly DraftStop[]): void;
}

/**
 * Menu items that choose which server's state machines a slide shows (its `machines` key). A
 * question has no such items, because it uses the setting of its slide.
 */
export function MachineItems({
  preview: { stop, snapshot },
  onChange,
}: MachineItemsProps): ReactNode {
  if (isDraftQuestion(stop)) return null;
  const { machines, ...withoutMachines } = stop;
  const servers = snapshot.world.nodes.map(({ address }): PeerName => `S${address}`);
  return (
    <>
      <MenuHeading>State machines</MenuHeading>
      {servers.map((server) => {
        const isShown = server === machines;
        return (
          <MenuItem
            key={server}
            label={`${server}’s machines`}
            checked={isShown}
            onSelect={() => onChange([isShown ? withoutMachines : { ...stop, machines: server }])}
          />
        );
      })}
    </>
  );
}
