import { GitBranch } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { narrateSummary } from '#engine/narration/sentences/narrator';
import type { ClusterEvent } from '#protocols/api/world';
import { usePageSession, useSession } from '../../hooks/useSession';
import type { OpenedRun, SearchQuery } from './exploreController';
import { getExploreController } from './getExploreController';
import { useExplorer } from './useExplorer';

/** A button that opens the run that was found and, once it is a branch, a list of its steps. */
export function FoundRun({
  kind,
  run,
}: {
  kind: SearchQuery['kind'];
  run: readonly ClusterEvent[];
}) {
  const explorer = useExplorer();
  const shown = useStore(explorer.store, (state) => state.shown);
  if (shown) return <ShownSteps shown={shown} />;
  return (
    <div className="explore-run">
      <button type="button" className="button button-primary" onClick={explorer.openFound}>
        <GitBranch size={14} aria-hidden="true" />{' '}
        {run.length === 1 ? 'Show the step' : `Show the ${run.length} steps`}
      </button>
      {kind === 'prove' && <p>It replaces the current run.</p>}
    </div>
  );
}

function ShownSteps({ shown }: { shown: OpenedRun }) {
  const session = usePageSession();
  const explorer = getExploreController(session);
  const vocabulary = useSession(({ preferences }) => preferences.words);
  const branch = useSession(({ branches }) => branches.find((one) => one.isCurrent)?.id);
  const eventIndex = useSession((state) => state.eventIndex);
  const list = useRef<HTMLOListElement>(null);
  const done = branch === shown.branch ? eventIndex - shown.depth : -1;
  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls to the current step when it changes
  useEffect(() => {
    list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [done]);
  const branchExists = useSession(({ branches }) => branches.some(({ id }) => id === shown.branch));
  const isShown = branch === shown.branch;
  if (!branchExists) return <p>Its branch was undone.</p>;
  return (
    <div className="explore-run">
      <div className="explore-tools">
        {isShown ? (
          <>
            <button type="button" className="button" onClick={session.playback.step}>
              Next step
            </button>
            <button type="button" className="button" onClick={session.playback.play}>
              Play on
            </button>
            <button
              type="button"
              className="button"
              onClick={() => session.playback.seek(shown.depth)}
            >
              To its start
            </button>
          </>
        ) : (
          <button type="button" className="button" onClick={explorer.openFound}>
            <GitBranch size={14} aria-hidden="true" /> Show it again
          </button>
        )}
      </div>
      <ol ref={list} className="explore-steps" aria-label="The steps of the run">
        {shown.steps.map((step, i) => (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: a step is identified by its index
            key={i}
            data-done={i < done || undefined}
            aria-current={i === done - 1 ? 'step' : undefined}
          >
            <button
              type="button"
              onClick={() => {
                if (!isShown) explorer.openFound();
                session.playback.seek(shown.depth + i + 1);
              }}
            >
              {narrateSummary(step, vocabulary).headline}
            </button>
          </li>
        ))}
      </ol>
    </div>
  );
}
