import { Popover } from 'radix-ui';
import { type ReactElement, useEffect, useId, useMemo } from 'react';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { fillHole, type Hole, planHoleFill } from '../../session/sandbox/holeFilling';
import '../../ui/menu.css';
import './holeOffer.css';

export interface ClickedHole extends Hole {
  readonly cell: HTMLElement;
}

interface HoleOfferProps {
  readonly hole: ClickedHole;
  onClose(): void;
}

/** Offers to fill a hole with a no-op. It closes if the hole is filled meanwhile. */
export function HoleOffer({ hole, onClose }: HoleOfferProps): ReactElement | null {
  const session = usePageSession();
  const snapshot = useSession((state) => state.snapshot);
  const text = usePhraseFormatter();
  const explanationId = useId();
  const anchor = useMemo(() => ({ current: hole.cell }), [hole]);
  const fill = useMemo(
    () => planHoleFill(session.record.getCurrentRun().run, snapshot, hole),
    [session, snapshot, hole],
  );
  useEffect(() => {
    if (!fill) onClose();
  }, [fill, onClose]);
  if (!fill) return null;
  return (
    <Popover.Root open onOpenChange={onClose}>
      <Popover.Anchor virtualRef={anchor} />
      <Popover.Portal>
        <Popover.Content
          className="menu hole-offer"
          aria-label="Fill the hole"
          aria-describedby={explanationId}
          side="top"
          sideOffset={4}
          collisionPadding={8}
          onCloseAutoFocus={() => document.activeElement === document.body && hole.cell.focus()}
        >
          <p id={explanationId}>{text(fill.explanation)}</p>
          {fill.actions.length > 0 && (
            <Popover.Close
              className="button button-primary"
              onClick={() => fillHole(session, fill)}
            >
              Fill with a no-op
            </Popover.Close>
          )}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
