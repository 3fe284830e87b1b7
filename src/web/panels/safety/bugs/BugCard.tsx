import { BookOpen, ChevronDown, ShieldQuestion, ShieldX, Snail } from 'lucide-react';
import { Switch } from 'radix-ui';
import { memo, useId, useState } from 'react';
import { findPropertyById } from '#engine/safety/properties/lookup';
import { MissingSetting } from '../../../components/MissingSetting.tsx';
import { Subscripts } from '../../../design-system/Subscripts.tsx';
import { usePageSession } from '../../../hooks/useSession.ts';
import { requestSafetyQuestion, SAFETY_QUESTION } from '../../../services/safetyPanelStore.ts';
import { openBugLesson } from '../../../services/scenarios/openBugLesson.ts';
import type { BugListing } from './bugListings.ts';
import { setBugEnabled } from './toggleBugs.ts';

/**
 * The card for one bug, with its switch and name. When expanded or enabled, it also shows what the
 * bug does and what it breaks, with buttons for its lesson and for *Is it still safe?*.
 */
export const BugCard = memo(function BugCard({
  card,
  wrong,
}: {
  card: BugListing;
  wrong: boolean;
}) {
  const session = usePageSession();
  const id = useId();
  const [expanded, setExpanded] = useState(false);
  const open = expanded || wrong;
  function ask(): void {
    if (!wrong) setBugEnabled(session, card.id, true);
    requestSafetyQuestion(session);
  }
  return (
    <li className="bug-list-card" data-wrong={wrong || undefined} data-open={open}>
      <div className="bug-list-head">
        <Switch.Root
          id={`${id}-switch`}
          className="switch"
          checked={wrong}
          onCheckedChange={(on) => setBugEnabled(session, card.id, on)}
          aria-describedby={`${id}-wrong ${id}-scope`}
        >
          <Switch.Thumb className="switch-thumb" />
        </Switch.Root>
        <label htmlFor={`${id}-switch`} className="bug-list-title" title={toTooltip(card.summary)}>
          {card.title}
        </label>
        <button
          type="button"
          className="bug-list-more"
          aria-expanded={open}
          aria-controls={`${id}-more`}
          aria-label={`More about “${card.title}”`}
          disabled={wrong}
          onClick={() => setExpanded(!expanded)}
        >
          <ChevronDown size={16} aria-hidden="true" />
        </button>
      </div>
      <div id={`${id}-more`} className="bug-list-details" hidden={!open}>
        <p
          id={`${id}-wrong`}
          className="bug-list-summary"
          title={`Its id in a scenario file: ${card.id}`}
        >
          <Subscripts text={card.summary} />
        </p>
        <p id={`${id}-scope`} className="bug-list-summary">
          The switch takes effect from now on. It does not change what has already happened, so you
          may need to send a new request.
        </p>
        <BrokenProperty card={card} />
        <MissingSetting bug={card} />
        <button type="button" className="button" onClick={ask}>
          <ShieldQuestion size={14} aria-hidden="true" /> {SAFETY_QUESTION}
        </button>
        {card.lesson && (
          <button
            type="button"
            className="button"
            onClick={() => void openBugLesson(session, card.lesson ?? '')}
          >
            <BookOpen size={14} aria-hidden="true" /> Play the lesson
          </button>
        )}
      </div>
    </li>
  );
});

/** Replaces "_a" and "_p" with Unicode subscripts, because a tooltip cannot contain markup. */
const toTooltip = (text: string): string => text.replace(/_a\b/g, 'ₐ').replace(/_p\b/g, 'ₚ');

function BrokenProperty({ card: { breaks, violatedDescription } }: { card: BugListing }) {
  if (breaks === null)
    return (
      <p className="bug-list-breaks">
        <Snail size={14} aria-hidden="true" />
        <span>Breaks no safety rule: the cluster gets slow or stuck.</span>
      </p>
    );
  const kind = findPropertyById(breaks)?.kind;
  return (
    <p className="bug-list-breaks" data-kind={kind} title={`The property’s id: ${breaks}`}>
      <ShieldX size={14} aria-hidden="true" />
      <span>
        <b>{kind === 'outcome' ? 'Violates safety:' : 'Breaks a rule:'}</b>{' '}
        <Subscripts text={violatedDescription ?? ''} />
      </span>
    </p>
  );
}
