import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { usePageSession } from '../../../hooks/useSession.ts';
import { type Deck, getDeck } from './deck.ts';
import { findRunStops, type StopSlide } from './runStops.ts';

/**
 * Returns the deck of slides as it was when the component mounted, because the run may keep
 * playing. For a run without a lesson, the slides are found in the background, and the deck is
 * empty until then.
 */
export function useDeck(): Deck {
  const page = usePageSession();
  const order = useStore(page.order);
  // biome-ignore lint/correctness/useExhaustiveDependencies: arranging the slides changes the deck
  const deck = useMemo(() => getDeck(page), [page, order]);
  const [slides, setSlides] = useState<readonly StopSlide[]>([]);
  useEffect(() => {
    if (deck.playlist) return;
    const finding = new AbortController();
    const report = (error: Error): unknown => finding.signal.aborted || page.reportError(error);
    findRunStops(page, finding.signal).then(setSlides, report);
    return () => finding.abort();
  }, [page, deck]);
  return useMemo(() => (deck.playlist ? deck : { ...deck, slides }), [deck, slides]);
}
