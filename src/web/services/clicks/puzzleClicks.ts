import type { Challenge } from '#engine/scenario/format/index';
import type { CurrentBranchReader } from '#engine/session/state/currentBranchReader';
import { getMessageTitleWithRoute } from '#engine/snapshot/messageTitles';
import { renderPhrase } from '#protocols/shared/phrase';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { type Address, formatAddress } from '#simulator/address';
import { type ClickAction, type ClickActions, SANDBOX_CLICKS } from './clickActions.ts';

const DROP_CLICKS: ClickActions = {
  atServer: () => null,
  atMessage: SANDBOX_CLICKS.atMessage,
  atPastMessage: SANDBOX_CLICKS.atPastMessage,
};

/**
 * What clicks do in a puzzle that allows both dropping messages and crashing servers. A click on a
 * crashed server undoes its crash, because a restart would count as a second fault.
 */
const DROP_AND_CRASH_CLICKS: ClickActions = {
  ...DROP_CLICKS,
  atServer(snapshot, server) {
    const isDown = snapshot.world.nodes[server - 1]?.status === 'crashed';
    return isDown ? takeBackCrash(server) : SANDBOX_CLICKS.atServer(snapshot, server);
  },
  atMoment(record, server, eventIndex) {
    // A click on the left half of a crash's marker maps to the event before the crash.
    const isAtOrAfterCrash = eventIndex >= (findEventBeforeCrash(record, server) ?? Infinity);
    if (isAtOrAfterCrash) return takeBackCrash(server);
    // The script may have crashed or suspended the server, and bringing it back is not an allowed
    // move.
    const isUp = record.snapshotAt(eventIndex)?.world.nodes[server - 1]?.status === 'up';
    return isUp ? SANDBOX_CLICKS.atMoment(record, server, eventIndex) : null;
  },
};

/**
 * Returns what clicks on the diagrams do in a puzzle: those of the sandbox's actions that the
 * puzzle allows. Clicking a fault again undoes it.
 */
export const getPuzzleClicks = ({ allow }: Challenge): ClickActions =>
  allow.includes('kill') ? DROP_AND_CRASH_CLICKS : DROP_CLICKS;

function findEventBeforeCrash(record: CurrentBranchReader, server: Address): number | undefined {
  const { deviations } = record.getCurrentRun().path;
  return deviations.find(({ happening }) => happening.type === 'crash' && happening.node === server)
    ?.eventIndex;
}

/**
 * Returns an action that undoes each of the player's faults in a puzzle, oldest first. Each
 * action's label names its fault, such as "Crash of S1".
 */
export function listTakeBacks(
  record: CurrentBranchReader,
  vocabulary: VocabularyName,
): readonly ClickAction[] {
  const { messages } = record.getTrace();
  return record.getCurrentRun().path.deviations.flatMap(({ happening }): ClickAction | [] => {
    if (happening.type === 'crash')
      return {
        ...takeBackCrash(happening.node),
        label: `Crash of ${formatAddress(happening.node)}`,
      };
    const message = happening.type === 'drop' ? messages[happening.wire - 1] : undefined;
    const action = message && SANDBOX_CLICKS.atPastMessage(record, message);
    return message && action
      ? { ...action, label: renderPhrase(getMessageTitleWithRoute(message), vocabulary) }
      : [];
  });
}

function takeBackCrash(server: Address): ClickAction {
  const name = formatAddress(server);
  return {
    label: `keep ${name} running`,
    perform({ actions, record, notices }) {
      const eventIndex = findEventBeforeCrash(record, server);
      if (eventIndex === undefined) notices.showToast(`${name}’s crash is part of the puzzle.`);
      else actions.perform(null, `${name} no longer crashes.`, eventIndex);
    },
  };
}
