import { Bug, X } from 'lucide-react';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter } from '../../page/hooks/useVocabulary';
import { toPhrase } from '../../paxos/phrase';
import { getBugTitles } from '../../session/selectors/bugLabels';
import { showSafetyTab } from '../safety/safetyPanelStore';
import { disableAllBugs, setBugEnabled } from './toggleBugs';
import './activeBugsBanner.css';

const NONE: readonly string[] = [];

/**
 * Lists the bugs enabled at the cursor. The banner stays visible if a bug is enabled anywhere on
 * the branch, so that the layout does not shift when stepping over a toggle.
 */
export function ActiveBugsBanner() {
  const session = usePageSession();
  const openBugList = () => showSafetyTab(session.safety, 'bugs');
  const broken = useSession(({ snapshot }) => snapshot.world.broken) ?? NONE;
  const branchHasBugs = useSession(({ trace }) => trace.rules.length > 0);
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const text = usePhraseFormatter();
  if (!branchHasBugs && broken.length === 0) return null;
  if (broken.length === 0)
    return (
      <div className="wrong-now" data-right>
        <button
          type="button"
          className="wrong-now-lab"
          title="To the bug lab"
          onClick={openBugList}
        >
          <Bug size={16} aria-hidden="true" /> Every rule is right at this moment
        </button>
      </div>
    );
  const titles = getBugTitles(protocol, broken).map((title) => text(toPhrase(title)));
  return (
    <div className="wrong-now">
      <button type="button" className="wrong-now-lab" title="To the bug lab" onClick={openBugList}>
        <Bug size={16} aria-hidden="true" /> Wrong on purpose:
      </button>
      <ul className="wrong-now-rules" aria-label="Rules that are wrong on purpose">
        {broken.map((id, i) => (
          <li key={id}>
            <span title={titles[i]}>{titles[i]}</span>
            <button
              type="button"
              aria-label={`Set right: ${titles[i]}`}
              title="Set it right from here on"
              onClick={() => setBugEnabled(session, id, false)}
            >
              <X size={16} aria-hidden="true" />
            </button>
          </li>
        ))}
      </ul>
      {broken.length > 1 && (
        <button
          type="button"
          className="wrong-now-all"
          title="Every rule is right from here on"
          onClick={() => disableAllBugs(session)}
        >
          Set all right
        </button>
      )}
    </div>
  );
}
