import { useMemo } from 'react';
import { useSession } from '../page/hooks/useSession';
import type { Snapshot } from '../scenario/run';
import { resolveSlideHighlight, type SlideHighlight } from '../session/facts/slideHighlight';
import type { TracedMessage } from '../session/history/runTrace';
import { resolveSlideOptions, type SlideOptions } from '../session/lesson/slideOptions';
import { isHeartbeat } from '../session/snapshot/messageTitles';

/** The settings for drawing the current slide's diagrams. */
export interface SlideDisplay {
  readonly options: SlideOptions;
  readonly spotlight: SlideHighlight | null;
  /** The slot that the slide is about. */
  readonly seq: number;
}

/** A what-if keeps the options of the slide on which it began. */
export function useSlideOptions(): SlideOptions {
  const scenario = useSession((state) => state.scenario);
  const slide = useSession(({ lesson }) => lesson.leftAtSlide ?? lesson.slide);
  const question = useSession(({ lesson }) => lesson.question);
  return useMemo(
    () => resolveSlideOptions(scenario, { slide, question }),
    [scenario, slide, question],
  );
}

export function useSlideDisplay(): SlideDisplay {
  const options = useSlideOptions();
  const snapshot = useSession((state) => state.snapshot);
  const currentSlot = useSession((state) => state.getCurrentSlot());
  // Events after a slide's own can outdate what it points at.
  const point = useSession(({ lesson }) =>
    lesson.isAtSlideStart || lesson.question?.point || lesson.leftAtEvent !== null
      ? options.point
      : null,
  );
  const leftAtEvent = useSession(({ lesson }) => lesson.leftAtEvent);
  const traced = useSession(({ trace }) => trace.messages);
  const spotlight = useMemo(() => {
    const highlight = resolveSlideHighlight(snapshot, point, traced);
    return highlight && leftAtEvent !== null
      ? getWhatIfHighlight(highlight, snapshot, traced, leftAtEvent)
      : highlight;
  }, [snapshot, point, traced, leftAtEvent]);
  return { options, spotlight, seq: spotlight?.seq ?? currentSlot };
}

/**
 * A what-if keeps the slide's slot and messages, and adds the messages that it causes. Those that
 * the slide left out thus stay out.
 */
function getWhatIfHighlight(
  { messages, seq }: SlideHighlight,
  { world }: Snapshot,
  traced: readonly TracedMessage[],
  leftAtEvent: number,
): SlideHighlight {
  const caused = world.wires
    .filter(
      ({ id, message }) =>
        (traced[id - 1]?.sentEventIndex ?? 0) >= leftAtEvent && !isHeartbeat(message),
    )
    .map(({ id }) => id);
  return {
    servers: new Set(),
    messages: new Set([...messages, ...caused]),
    seq,
    quorums: [],
    targets: [],
  };
}
