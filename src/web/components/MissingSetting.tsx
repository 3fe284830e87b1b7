import type { ReactNode } from 'react';
import { type BugCard, lacksSetting } from '#engine/scenario/bugCatalogue';
import { createNewRun } from '#engine/session/sandbox/newRun';
import type { Session } from '#engine/session/session';
import { usePageSession, useSession } from '../hooks/useSession.ts';

type Setting = NonNullable<BugCard['needs']>;

const SETTING_NAMES: Readonly<Record<Setting, string>> = { lease: 'leases' };

/**
 * A notice for a bug that has no effect because a cluster setting that it needs, such as leases, is
 * off. It has a button that turns the setting on.
 */
export function MissingSetting({ bug }: { readonly bug: BugCard }): ReactNode {
  const session = usePageSession();
  const isMissing = useSession(({ scenario }) => lacksSetting(bug, scenario.cluster));
  const { needs } = bug;
  if (!needs || !isMissing) return null;
  return (
    <p>
      “{bug.title}” has no effect here, because {SETTING_NAMES[needs]} are off.{' '}
      <button type="button" className="button" onClick={() => switchOn(session, needs)}>
        Switch on {SETTING_NAMES[needs]}
      </button>
    </p>
  );
}

/**
 * Turns a cluster setting on. A run cannot change its settings, so this starts a new run with the
 * same bugs enabled.
 */
function switchOn({ store, playback, open, notices }: Session, setting: Setting): void {
  const { scenario, snapshot, speed } = store.getState();
  const improvements = [...scenario.cluster.improvements, setting];
  const empty = createNewRun(scenario, { improvements }, speed);
  playback.pause();
  open({ ...empty, cluster: { ...empty.cluster, broken: snapshot.world.broken ?? [] } }, null);
  playback.electFirstLeader();
  notices.showToast(`A new run has begun, with ${SETTING_NAMES[setting]}.`, true);
}
