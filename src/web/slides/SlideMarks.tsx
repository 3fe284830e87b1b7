import { Lightbulb, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { findBug } from '#engine/scenario/bugCatalogue';
import { getBugQuestion } from '#engine/scenario/course/bugQuestions';
import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import { toPhrase } from '#protocols/shared/phrase';
import { useSession } from '../hooks/useSession.ts';
import { usePhraseFormatter } from '../hooks/useVocabulary.ts';
import './slideMarks.css';

/** A "New run" label, shown on a slide that starts a different run from the previous slide's. */
export function NewRunMark({ showsBug }: Pick<SlideOptions, 'showsBug'>): ReactNode {
  const { title, cluster } = useSession((state) => state.scenario);
  // The title may name the bug, which `IdeaMark` already does better.
  const label = showsBug && cluster.broken.length > 0 ? 'New run' : `New run: ${title}`;
  return (
    <span className="slide-mark" title={title}>
      <RotateCcw aria-hidden="true" />
      <span>{label}</span>
    </span>
  );
}

/**
 * A "Trying an idea" label that names the protocol bugs enabled in the run. If `showsBug` is false,
 * it omits the bugs that the run starts with. A bug that is enabled during the run is always named.
 */
export function IdeaMark({ showsBug }: Pick<SlideOptions, 'showsBug'>): ReactNode {
  const initial = useSession(({ scenario }) => scenario.cluster.broken);
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const broken = useSession(({ snapshot }) => snapshot.world.broken);
  const text = usePhraseFormatter();
  const ideas = (broken ?? [])
    .filter((id) => showsBug || !initial.includes(id))
    .map((id) => text(toPhrase(getBugQuestion(id, findBug(protocol, id)?.title ?? id))))
    .join(' ');
  return (
    ideas && (
      <span className="slide-mark" data-idea title={ideas}>
        <Lightbulb aria-hidden="true" />
        <span>
          <span className="slide-mark-kind">Trying an idea: </span>
          {ideas}
        </span>
      </span>
    )
  );
}
