import type { ReactNode } from 'react';
import { renderPhrase } from '#protocols/shared/phrase';
import { TextWithValues } from '../../../../design-system/TextWithValues.tsx';
import { ValueChip } from '../../../../design-system/ValueChip.tsx';
import { VotesDiagram } from '../../../../diagrams/votes/view/VotesDiagram.tsx';
import { useSession } from '../../../../hooks/useSession.ts';
import { buildThreeCases } from './threeCases.ts';
import './proof.css';

/**
 * A figure of the three cases that a later proposer can face, side by side: an earlier value was
 * chosen, was only reported, or neither.
 */
export function CasesFigure(): ReactNode {
  const words = useSession(({ preferences }) => preferences.words);
  const cases = buildThreeCases((text) => renderPhrase(text, words));
  return (
    <div className="proof proof-cases">
      {cases.map(({ title, votes, outcome, proposal, reason }, i) => (
        <section key={title} className="slide-card" aria-label={title}>
          <h3>{`${i + 1}. ${title}`}</h3>
          <VotesDiagram model={votes} fitRows={2} />
          <p className="proof-reason">
            {outcome} <ValueChip {...proposal} />
          </p>
          <p>
            <TextWithValues text={reason} />
          </p>
        </section>
      ))}
    </div>
  );
}
