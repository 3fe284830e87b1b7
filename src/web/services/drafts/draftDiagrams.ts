import type { CaptionedBranch, DraftSlide } from '#engine/history/captionedBranch';
import { isExperiment } from '#engine/scenario/runKinds';
import type { Session } from '#engine/session/session';
import type { SessionState } from '#engine/session/state/state';

/** A new lesson keeps the picture that the sandbox showed. A slide that names no diagrams draws the cluster. */
export function getStartingDiagrams({ picture, scenario }: SessionState): Pick<DraftSlide, 'show'> {
  if (picture === 'cluster') return {};
  return { show: scenario.cluster.clerks > 0 ? ['timeline', 'log'] : ['timeline'] };
}

/** The shown branch as the editor presents it. An experiment's captions were written for the sandbox's picture. */
export function getBranchForEditor({
  record,
  store,
}: Pick<Session, 'record' | 'store'>): CaptionedBranch {
  const branch = record.getCaptionedBranch();
  if (!isExperiment(branch.run.scenario)) return branch;
  const diagrams = getStartingDiagrams(store.getState());
  return { ...branch, slides: branch.slides.map((slide) => ({ ...diagrams, ...slide })) };
}
