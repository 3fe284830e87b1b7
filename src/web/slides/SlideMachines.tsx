import type { ReactNode } from 'react';
import type { SessionState } from '#engine/session/state/state';
import { type Address, parseAddress } from '#simulator/address';
import { useSession } from '../hooks/useSession.ts';
import { MachineStrip } from '../panels/state-machines/MachineStrip.tsx';
import type { SlideDisplay } from './useSlideDisplay.ts';

/**
 * Shows the state machines of the server that the slide names, with the transitions that they took
 * since the previous slide. On a slide that names no server, they are hidden but still take up
 * their space, so that the diagrams do not move.
 */
export function SlideMachines({ options, seq }: SlideDisplay): ReactNode {
  const firstEvent = useSession(findFirstEvent);
  const lastEvent = useSession((state) => state.eventIndex);
  const server = parseAddress(options.machines ?? 'S1') as Address;
  return (
    <div className="slide-machines" data-hidden={options.machines === null}>
      <MachineStrip
        subject={{ server, seq, firstEvent, lastEvent, describedEvent: lastEvent }}
        isSingle
      />
    </div>
  );
}

/**
 * Returns the first event whose state machine transitions the slide shows. Several slides may
 * discuss the same moment of the run, and they all show the transitions that led to it.
 */
function findFirstEvent({ lesson, eventIndex, records }: SessionState): number {
  if (lesson.leftAtEvent !== null) return lesson.leftAtEvent;
  for (let slide = lesson.slide; slide >= 0; slide--) {
    const slideEvent = records.getSlideEventIndex(slide) ?? eventIndex;
    if (slideEvent < eventIndex) return slideEvent + 1;
  }
  return 1;
}
