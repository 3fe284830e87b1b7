import type { ReactElement } from 'react';
import { getBugTitles } from '#engine/narration/sentences/bugLabels';
import { toPhrase } from '#protocols/shared/phrase';
import { useSession } from '../../../hooks/useSession.ts';
import { usePhraseFormatter } from '../../../hooks/useVocabulary.ts';

/**
 * A summary of the run, shown in the sidebar when the run has no clients. It fills the space of the
 * request form, so that the controls below it stay in place.
 */
export function RunSummary(): ReactElement {
  const text = usePhraseFormatter();
  const title = useSession(({ scenario }) => scenario.title);
  const bugs = useSession(({ snapshot: { protocol, world } }) =>
    getBugTitles(protocol, world.broken ?? []).join('; '),
  );
  return (
    <div className="sidebar-group request-group">
      <h2 className="sidebar-title">{bugs ? 'This run has a bug' : 'This run'}</h2>
      <p className="run-summary">
        <strong>{bugs ? text(toPhrase(bugs)) : title}</strong>
        There are no clients. To propose a value, click an empty cell of the log.
      </p>
    </div>
  );
}
