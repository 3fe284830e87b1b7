import type { ReactElement } from 'react';
import { usePageSession, useSession } from '../../../../page/hooks/useSession';
import { usePhraseFormatter } from '../../../../page/hooks/useVocabulary';
import { showDetailsTab, showPanel } from '../../../../page/layout';
import { toPhrase } from '../../../../paxos/phrase';
import { getBugLessonId } from '../../../../scenario/bugLesson';
import { playExperiment } from '../../../../session/experiments/experiments';
import { getFeaturedBugs } from '../../../../session/experiments/featuredBugs';
import { MenuItem } from '../../../../ui/Menu';

/** A few bugs, each of which plays a run in which it does harm, and the way to all the others. */
export function BugMenuItems(): ReactElement {
  const session = usePageSession();
  const protocol = useSession((state) => state.scenario.cluster.protocol);
  const text = usePhraseFormatter();

  async function playBug(id: string): Promise<void> {
    const loaded = await session.scenarios.load(getBugLessonId(protocol, id));
    if ('problem' in loaded) session.notices.report(loaded.problem);
    else playExperiment(session, loaded.scenario, () => showPanel(session.layout, 'Cluster'));
  }

  return (
    <>
      {getFeaturedBugs(protocol).map(({ id, title }) => (
        <MenuItem key={id} label={text(toPhrase(title))} onSelect={() => void playBug(id)} />
      ))}
      <MenuItem label="All bugs…" onSelect={() => showDetailsTab(session.layout, 'bugs')} />
    </>
  );
}
