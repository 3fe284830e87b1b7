import { type ReactNode, useMemo } from 'react';
import { getSlotVotes } from '#engine/narration/facts/ballots/slotVotes';
import { showsChosen } from '#engine/session/lesson/slideOptions';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { buildSlotVotesModel } from '../diagrams/votes/model/slotVotesModel.ts';
import { VotesDiagram } from '../diagrams/votes/view/VotesDiagram.tsx';
import { useSession } from '../hooks/useSession.ts';
import { useTransitionFrame } from '../hooks/useTransition.ts';
import type { SlideDisplay } from './useSlideDisplay.ts';

/**
 * The number of ballot rows in a slide's votes diagram. Their space is reserved from the start, so
 * that no cell moves when a ballot begins.
 */
const ROWS = 5;

/**
 * The votes diagram for the slot that the slide is about. During a transition, each cell changes
 * when the message that affects it arrives.
 */
export function PresentationVotes({ options, seq }: SlideDisplay): ReactNode {
  const scenario = useSession((state) => state.scenario);
  const words = useSession(({ preferences }) => preferences.words);
  const trace = useSession((state) => state.trace);
  const destination = useSession((state) => state.eventIndex);
  const { phase, snapshot } = useTransitionFrame();
  const eventIndex = phase?.kind === 'arriving' ? phase.from : (phase?.to ?? destination);
  const { position } = getProtocolLabels(snapshot.protocol);
  const model = useMemo(() => {
    const votes = getSlotVotes({ snapshot, trace, eventIndex }, seq);
    const latest = votes.ballots.at(-1);
    const built = buildSlotVotesModel(votes, {
      scenario,
      words,
      activeBallot: latest?.ballot ?? null,
      showsChosen: showsChosen(options, seq),
      showsReports: options.showsReports && !latest?.proposals.some(({ isChosen }) => isChosen),
      maxRows: ROWS,
    });
    const notes = [
      options.outline.slotCount > 1 && `${position} ${seq}`,
      latest ? built.note : 'no ballot yet',
    ];
    return { ...built, note: notes.filter(Boolean).join(' · ') };
  }, [snapshot, trace, eventIndex, seq, scenario, words, options, position]);
  return (
    <section className="slide-card slide-votes" aria-label="Votes">
      <h2 className="visually-hidden">Votes</h2>
      <VotesDiagram model={model} fitRows={ROWS} />
    </section>
  );
}
