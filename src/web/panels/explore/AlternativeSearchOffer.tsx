import { Telescope } from 'lucide-react';
import { useStore } from 'zustand';
import { describeAlternativeSearch } from './describeSearch';
import type { SearchQuery } from './exploreController';
import { useExplorer } from './useExplorer';

/** After an inconclusive search, offers another one that can give a result. */
export function AlternativeSearchOffer({ question }: { question: SearchQuery }) {
  const exploring = useExplorer();
  const elsewhere = useStore(exploring.store, (state) => state.alternative);
  if (!elsewhere) return null;
  const { why, verb } = describeAlternativeSearch(elsewhere, question);
  return (
    <div className="explore-run">
      <button type="button" className="button button-primary" onClick={exploring.searchAlternative}>
        <Telescope size={14} aria-hidden="true" /> {verb}
      </button>
      <p>{why}</p>
    </div>
  );
}
