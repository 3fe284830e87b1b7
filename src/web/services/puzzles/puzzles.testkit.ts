import { onTestFinished } from 'vitest';
import { formatAddress } from '#simulator/address';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getPuzzleClicks } from '../clicks/puzzleClicks.ts';
import { createLayoutStore } from '../layout.ts';
import { createPuzzleGame } from './puzzleGame.ts';
import { forgetSolvedPuzzles } from './solvedPuzzles.ts';

export const drop = (kind, from, to) => ({ drop: { kind, from, to } });
export const crashAfter = (kind, from, to) => ({ crashAfter: { kind, from, to } });

/**
 * Opens a bundled puzzle in the sandbox, with animation enabled, and returns functions that play
 * it.
 */
export function openPuzzle(name) {
  onTestFinished(forgetSolvedPuzzles);
  const id = `puzzles/${name}`;
  const scenario = loadBundled(id);
  const { session: plain, state, frames } = createTestSession(scenario);
  const layout = createLayoutStore({ view: 'sandbox' });
  const game = createPuzzleGame(plain, layout);
  const session = { ...plain, actions: game.actions };
  session.open(scenario, id);
  const clicks = getPuzzleClicks(scenario.challenge);
  const find = ({ kind, from, to }, isLatest, afterEvent) =>
    state().trace.messages[isLatest ? 'findLast' : 'find'](
      (one) =>
        one.endEventIndex > afterEvent &&
        one.message.kind === kind &&
        formatAddress(one.from) === from &&
        formatAddress(one.to) === to,
    );

  /**
   * Injects a fault as the player would. It clicks a message's arrow to drop it, or the receiver's
   * lane just after the arrow's tip to crash that server.
   */
  function click(fault, afterEvent = 0) {
    const message = find(fault.drop ?? fault.crashAfter, fault.isLatest, afterEvent);
    const action = fault.drop
      ? clicks.atPastMessage(session.record, message)
      : clicks.atMoment(session.record, message.to, message.endEventIndex);
    action.perform(session);
  }

  /**
   * Clicks the faults in order. Each fault applies to the first matching message after the previous
   * fault, as in a puzzle's prepared run.
   */
  function clickInOrder(faults) {
    for (const fault of faults)
      click(fault, session.record.getCurrentRun().path.deviations.at(-1)?.eventIndex);
  }

  const puzzle = () => game.store.getState().puzzle;
  return { session, game, state, frames, layout, clicks, click, clickInOrder, puzzle };
}
