import type { ReactNode } from 'react';
import type { CheckedRun } from '#coursework/lab-checker/verdict/verdictText';
import { VotesDiagram } from '../../../diagrams/votes/view/VotesDiagram.tsx';
import { usePhraseFormatter } from '../../../hooks/useVocabulary.ts';
import type { ShortNames } from '../model/shortNames.ts';
import { buildTraceVotes, type VotesExcerpt } from '../model/traceVotesModel.ts';

interface Props {
  readonly run: CheckedRun;
  readonly names: ShortNames;
  /** The slot and steps to draw, or null if the run mentions no slot. */
  readonly excerpt: VotesExcerpt | null;
}

export function TraceVotes({ run, names, excerpt }: Props): ReactNode {
  const format = usePhraseFormatter();
  const model = excerpt && buildTraceVotes(run, names, excerpt, format);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <div className="trace-votes" tabIndex={0}>
      {model && model.rows.length > 0 ? (
        <VotesDiagram model={model} />
      ) : (
        <p>No promise or vote is logged up to this line.</p>
      )}
    </div>
  );
}
