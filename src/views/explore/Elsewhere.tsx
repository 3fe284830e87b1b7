import { Telescope } from 'lucide-react';
import { useStore } from 'zustand';
import { elsewhereWords } from '../../store/page/exploreWords';
import type { Question } from '../../store/page/exploring';
import { useText } from '../common/useWords';
import { useExploring } from './useExploring';

/** Leads from a search that said nothing to one that does. */
export function Elsewhere({ question }: { question: Question }) {
  const exploring = useExploring();
  const elsewhere = useStore(exploring.store, (state) => state.elsewhere);
  const text = useText();
  if (!elsewhere) return null;
  const { why, verb } = elsewhereWords(elsewhere, question);
  return (
    <div className="explore-run">
      <button
        type="button"
        className="button button-primary"
        onClick={() => void exploring.searchElsewhere()}
      >
        <Telescope size={14} aria-hidden="true" /> {verb}
      </button>
      <p>{text(why)}</p>
    </div>
  );
}
