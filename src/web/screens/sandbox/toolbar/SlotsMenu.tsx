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

/** A phone's log shows about this many slots, and its slider has no room for their labels. */
const SLOTS_IN_VIEW = 2;

/** Leads to any decided slot on a phone. */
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

/** The list does not follow a playing run, so that it holds still under the finger. */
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
