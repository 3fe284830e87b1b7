import { sort } from 'd3-array';
import { ChevronDown } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { ReactElement, ReactNode } from 'react';
import { isFirstDecision } from '#engine/narration/facts/slots/firstDecisions';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { canVisitSlot } from '#engine/session/state/visit';
import { Menu } from '../../../design-system/Menu.tsx';
import { ValueChip } from '../../../design-system/ValueChip.tsx';
import { usePageSession, useSession } from '../../../hooks/useSession.ts';
import { useProtocolTerms } from '../../../hooks/useVocabulary.ts';
import './slotsMenu.css';

/**
 * Roughly how many slots the log shows on a phone. A longer log gets the *Go to slot* menu, because
 * a phone's slider has no space for labels.
 */
const SLOTS_IN_VIEW = 2;

/**
 * A menu for jumping to the round of any decided slot. It is for phones, whose log shows only a few
 * slots.
 */
export function SlotsMenu(): ReactNode {
  const { position, first } = useProtocolTerms();
  const hasHiddenSlots = useSession((state) => canVisitSlot(state, first + SLOTS_IN_VIEW));
  if (!hasHiddenSlots) return null;
  return (
    <Menu
      trigger={
        <button type="button" className="button slots-menu">
          {`Go to ${position}`} <ChevronDown size={14} aria-hidden="true" />
        </button>
      }
    >
      <SlotItems />
    </Menu>
  );
}

/**
 * The menu items for the decided slots. The list does not update while the run plays, so that items
 * do not move under the user's finger.
 */
function SlotItems(): ReactElement {
  const { store, visits } = usePageSession();
  const state = store.getState();
  const decisions = state.trace.slotEvents
    .filter(isFirstDecision)
    .filter(({ slot }) => canVisitSlot(state, slot));
  return (
    <div className="slots-menu-items" translate="no">
      {sort(decisions, ({ slot }) => slot).map(({ slot, value }) => (
        <DropdownMenu.Item key={slot} className="menu-item" onSelect={() => visits.goToSlot(slot)}>
          <b>{slot}</b> <ValueChip {...getValueBadge(state.scenario, value)} />
        </DropdownMenu.Item>
      ))}
    </div>
  );
}
