import { Bug, X } from 'lucide-react';
import { getBugTitles } from '#engine/narration/sentences/bugLabels';
import { isExperiment } from '#engine/scenario/runKinds';
import { toPhrase } from '#protocols/shared/phrase';
import { useDownload } from '../../../hooks/useDownload.ts';
import { usePageSession, useSession } from '../../../hooks/useSession.ts';
import { usePhraseFormatter } from '../../../hooks/useVocabulary.ts';
import { showDetailsTab } from '../../../services/layout.ts';
import { requestSafetyQuestion, SAFETY_QUESTION } from '../../../services/safetyPanelStore.ts';
import { disableAllBugs, setBugEnabled } from './toggleBugs.ts';
import './activeBugsBanner.css';

const NONE: readonly string[] = [];
const loadCompanions = () => import('./RunWithoutBugButton.tsx');

/**
 * Lists the bugs that are enabled at the current event. The banner stays visible if a bug is
 * enabled anywhere on the run's branch, so that the layout does not shift when the user steps over
 * a toggle.
 */
export function ActiveBugsBanner() {
  const session = usePageSession();
  const openBugList = () => showDetailsTab(session.layout, 'bugs');
  const broken = useSession(({ snapshot }) => snapshot.world.broken) ?? NONE;
  const branchHasBugs = useSession(({ trace }) => trace.rules.length > 0);
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const text = usePhraseFormatter();
  const mayHaveCompanion = useSession(({ scenario }) => isExperiment(scenario)) && branchHasBugs;
  const companions = useDownload(mayHaveCompanion ? loadCompanions : null, () => {});
  if (!branchHasBugs && broken.length === 0) return null;
  if (broken.length === 0)
    return (
      <div className="active-bugs" data-right>
        <button
          type="button"
          className="active-bugs-link"
          title="Open the bug list"
          onClick={openBugList}
        >
          <Bug size={16} aria-hidden="true" /> No bug is enabled at this event
        </button>
      </div>
    );
  const titles = getBugTitles(protocol, broken).map((title) => text(toPhrase(title)));
  return (
    <div className="active-bugs">
      <button
        type="button"
        className="active-bugs-link"
        title="Open the bug list"
        onClick={openBugList}
      >
        <Bug size={16} aria-hidden="true" /> Bugs enabled:
      </button>
      <ul className="active-bugs-list" aria-label="Enabled bugs">
        {broken.map((id, i) => (
          <li key={id}>
            <span title={titles[i]}>{titles[i] ?? id}</span>
            <button
              type="button"
              aria-label={`Disable: ${titles[i]}`}
              title="Disable this bug from the current event on"
              onClick={() => setBugEnabled(session, id, false)}
            >
              <X size={16} aria-hidden="true" />
            </button>
          </li>
        ))}
      </ul>
      <button
        type="button"
        className="active-bugs-all"
        onClick={() => requestSafetyQuestion(session)}
      >
        {SAFETY_QUESTION}
      </button>
      {companions && <companions.RunWithoutBugButton />}
      {broken.length > 1 && (
        <button
          type="button"
          className="active-bugs-all"
          title="Disable all bugs from the current event on"
          onClick={() => disableAllBugs(session)}
        >
          Disable all
        </button>
      )}
    </div>
  );
}
