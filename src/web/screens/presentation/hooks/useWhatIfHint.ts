import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import { useClickWord } from '../../../design-system/useClickWord.ts';
import { useDeckSlide } from '../../../hooks/useDeckSlide.ts';
import { useAttempt } from './useAttempt.ts';

/**
 * Returns a hint on how to change the run on this slide, such as "Click a message to drop it…".
 * Returns null if the slide's run cannot be changed.
 */
export function useWhatIfHint(options: SlideOptions): string | null {
  const { textSlide, isPending } = useDeckSlide();
  const hasAttempt = useAttempt() !== null;
  const click = useClickWord();
  const hasOnlyVotes = options.diagrams.join() === 'votes';
  if (textSlide || isPending || hasAttempt || hasOnlyVotes) return null;
  return `${click} ${describeTargets(options)}`;
}

function describeTargets({ diagrams, picture }: SlideOptions): string {
  // The non-breaking space makes the line break after the comma.
  if (diagrams.includes('cluster')) return 'a message to drop it, a\u00a0server to crash it';
  if (!diagrams.includes('timeline') || picture === 'instances')
    return 'a server’s name to crash it';
  return `${picture === 'ballots' ? 'a mark' : 'an arrow'} to drop it, a\u00a0name to crash it`;
}
