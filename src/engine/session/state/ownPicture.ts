/*
 * The user's own view is the one that the user chose last. It carries over from run to run, while
 * the view in which an experiment, a file or a workload opens lasts only as long as that run.
 */

import type { PictureName } from '../../narration/facts/focus/pictures.ts';
import type { Scenario } from '../../scenario/format/index.ts';
import { isSetUpByUser } from '../../scenario/runKinds.ts';
import { getAskedPicture, getOpeningPicture } from './lookBack.ts';
import type { SessionState } from './state.ts';

/** Whether a run opens in the user's own view, because it has no view of its own. */
export const opensInOwnPicture = (scenario: Scenario): boolean =>
  isSetUpByUser(scenario) && !scenario.playback?.picture;

/**
 * Returns the view that the user had chosen before becoming the network of a Multi-Paxos run, or
 * null if the run was in the view in which it opened.
 */
export const getChoiceBeforeHand = ({ handBackTo, scenario }: SessionState): PictureName | null =>
  handBackTo === getOpeningPicture(scenario) ? null : handBackTo;

/** Returns the user's own view, or null if it is the default. */
export function getOwnPicture(state: SessionState): PictureName | null {
  const { isPictureSuggested, earlierPicture, scenario, handBackTo } = state;
  const picture = handBackTo ? getChoiceBeforeHand(state) : state.picture;
  if (picture === null) return opensInOwnPicture(scenario) ? null : earlierPicture;
  if (handBackTo) return picture;
  return isPictureSuggested ? earlierPicture : getAskedPicture(state);
}
