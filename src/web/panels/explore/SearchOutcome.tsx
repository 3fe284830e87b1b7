import { CircleCheck, CircleHelp, Flag, OctagonX, TriangleAlert } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { useSession } from '../../hooks/useSession';
import { AlternativeSearchOffer } from './AlternativeSearchOffer';
import { BugLessonLinks } from './BugLessonLinks';
import { formatSearchStats, type SearchSummary, summarizeSearchResult } from './describeSearch';
import type { SearchQuery } from './exploreController';
import { FoundRun } from './FoundRun';
import { HarmSearchOffer } from './HarmSearchOffer';
import { SearchProgressStats } from './SearchProgressStats';
import { SearchScope } from './SearchScope';
import { useExplorer } from './useExplorer';

const ICONS: Readonly<Record<SearchSummary['tone'], typeof Flag>> = {
  bad: OctagonX,
  rule: TriangleAlert,
  proof: CircleCheck,
  open: CircleHelp,
  met: Flag,
};

/** Scrolls only the panel, not the page. */
function scrollToSearchButton(outcome: HTMLElement): void {
  const button = outcome.parentElement?.querySelector<HTMLElement>('.explore-go');
  const panel = outcome.closest('.explore');
  if (button && panel) panel.scrollTop = button.offsetTop - 4;
}

/** The progress and result of the search of the given kind. */
export function SearchOutcome({ kind }: { kind: SearchQuery['kind'] }) {
  const explorer = useExplorer();
  const question = useStore(explorer.store, (state) => state.question);
  const status = useStore(explorer.store, (state) => state.status);
  const finding = useStore(explorer.store, (state) => state.finding);
  const progress = useStore(explorer.store, (state) => state.progress);
  const failure = useStore(explorer.store, (state) => state.failure);
  const vocabulary = useSession(({ preferences }) => preferences.words);
  const ownQuery = question?.kind === kind ? question : null;
  const verdict = ownQuery && summarizeSearchResult(finding, ownQuery, vocabulary);
  const containerRef = useRef<HTMLDivElement>(null);
  const hasStarted =
    ownQuery !== null && (status === 'searching' || verdict !== null || failure !== null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls into view when the search starts and when it ends
  useEffect(() => {
    if (hasStarted && containerRef.current) scrollToSearchButton(containerRef.current);
  }, [hasStarted, status, ownQuery]);
  // A search for a shorter counterexample has one already.
  const hasFoundNothing =
    ownQuery !== null && !ownQuery.isKnown && finding !== null && !finding.run;
  const Icon = verdict && ICONS[verdict.tone];
  return (
    <div ref={containerRef} className="explore-outcome">
      {ownQuery && status === 'searching' && <SearchProgressStats />}
      <div data-announce>
        {ownQuery && status === 'searching' && <span className="visually-hidden">Searching.</span>}
        {verdict && Icon && (
          <div className="explore-verdict" data-tone={verdict.tone}>
            <Icon size={18} aria-hidden="true" />
            <div>
              <p className="explore-headline">{verdict.headline}</p>
              <p>{verdict.detail}</p>
            </div>
          </div>
        )}
        {ownQuery && status === 'failed' && (
          <div className="explore-verdict" data-tone="bad">
            <OctagonX size={18} aria-hidden="true" />
            <div>
              <p className="explore-headline">The search ended early. Nothing else is lost.</p>
              <p>{failure} Press the button again to restart it.</p>
            </div>
          </div>
        )}
      </div>
      {verdict?.tone === 'rule' && <HarmSearchOffer />}
      {hasFoundNothing && <BugLessonLinks protocol={ownQuery.protocol} broken={ownQuery.broken} />}
      {ownQuery && <AlternativeSearchOffer question={ownQuery} />}
      {ownQuery && progress && status !== 'searching' && (
        <p className="explore-effort">{formatSearchStats(progress, ownQuery.from)}</p>
      )}
      {ownQuery && finding?.run && <FoundRun kind={kind} run={finding.run} />}
      {ownQuery && verdict && <SearchScope scope={ownQuery.scope} />}
    </div>
  );
}
