import { getMessageFateAt, type TracedMessage } from '#engine/history/runTrace';
import { findReply } from '#engine/narration/facts/ballots/contest';
import type { Challenge } from '#engine/scenario/format/index';
import type { Session } from '#engine/session/session';
import { getVocabulary } from '#engine/session/state/vocabulary';
import { getMessageTitleWithRoute } from '#engine/snapshot/messageTitles';
import type { SelectionTarget } from '#engine/snapshot/selectionTarget';
import { clamp } from '#lib/geometry';
import { getProtocol } from '#protocols/registry/protocols';
import { renderPhrase } from '#protocols/shared/phrase';
import { capitalize } from '#protocols/shared/protocolLabels';
import type { Address } from '#simulator/address';
import { CLERK_ADDRESS_BASE, formatAddress } from '#simulator/address';
import type { TimelineTarget } from '../../diagrams/timeline/types/targets.ts';
import type { ClickAction } from '../../services/clicks/clickActions.ts';
import { SANDBOX_CLICKS } from '../../services/clicks/clickActions.ts';
import { getPuzzleClicks } from '../../services/clicks/puzzleClicks.ts';
import { getWhatIfCommands } from '../../services/clicks/whatIfCommands.ts';
import {
  MESSAGE_COMMANDS,
  SELECT_COMMAND,
  SERVER_COMMANDS,
} from '../../services/commands/clusterCommands.ts';
import type { Command } from '../../services/commands/command.ts';
import { getCommand } from '../../services/commands/command.ts';

/**
 * What the timeline's context menu is about: a message's arrow, a moment on a server's or client's
 * line, an event (from its annotation or marker), or a server (from its name).
 */
export type TimelineMenuSubject =
  | Extract<TimelineTarget, { readonly kind: 'arrow' | 'lane' }>
  | { readonly kind: 'event'; readonly step: number }
  | { readonly kind: 'server'; readonly server: Address };

interface Menu {
  readonly title: string;
  readonly actions: readonly Command<number>[];
  readonly target: number;
}

const WHAT_IF_HINT = 'The run goes on from there, on a new branch.';
const GO_TO_LABEL = 'Go to this moment';

const createCommand = (
  label: string,
  hint: string,
  perform: (session: Session) => void,
): Command<number> => ({
  id: label,
  label,
  hint,
  isEnabled: () => true,
  perform,
});

const offer = (action: ClickAction | null | undefined): readonly Command<number>[] =>
  action ? [createCommand(capitalize(action.label), WHAT_IF_HINT, action.perform)] : [];

const inspect = (target: SelectionTarget): Command<number> =>
  createCommand(SELECT_COMMAND.label, SELECT_COMMAND.hint, (session) =>
    SELECT_COMMAND.perform(session, target),
  );

const goTo = (eventIndex: number, hint: string): Command<number> =>
  createCommand(GO_TO_LABEL, hint, ({ playback }) => playback.seek(eventIndex));

function offerProposal(
  { record }: Session,
  server: Address,
  eventIndex: number,
): readonly Command<number>[] {
  const snapshot = record.snapshotAt(eventIndex);
  if (!snapshot || server >= CLERK_ADDRESS_BASE) return [];
  const kind = getProtocol(snapshot.protocol).commandRole === 'proposer' ? 'start' : 'propose';
  if (!getCommand(SERVER_COMMANDS, kind).isEnabled(snapshot, server)) return [];
  return [
    createCommand(
      'Propose here…',
      'Proposes a value at this moment, on a new branch.',
      ({ playback, openForm }) => {
        playback.awaitAction();
        openForm({ kind, server, eventIndex });
      },
    ),
  ];
}

/**
 * Returns the extra menu commands for a request that has been answered: drop or restore its reply,
 * and crash its receiver just after replying. One marker in the *Ballots* view represents both a
 * request and its reply, so the menu has to cover both.
 */
function offerAfterArrival(
  { store, record }: Session,
  request: TracedMessage,
): readonly Command<number>[] {
  const state = store.getState();
  const reply = findReply(state, request);
  if (!reply) return [];
  const onReply =
    getMessageFateAt(reply, state.eventIndex) === 'underWay'
      ? SANDBOX_CLICKS.atMessage(state.snapshot, reply.id)
      : SANDBOX_CLICKS.atPastMessage(record, reply);
  const isReplyDropped = getMessageFateAt(reply, state.eventIndex) === 'dropped';
  const crash = SANDBOX_CLICKS.atMoment(record, request.to, reply.sentEventIndex);
  const choices: readonly (readonly [label: string, action: ClickAction | null])[] = [
    [isReplyDropped ? 'Let its reply arrive' : 'Drop its reply', onReply],
    [`Crash ${formatAddress(request.to)} just after it`, crash],
  ];
  return choices.flatMap(([label, action]) =>
    action ? createCommand(label, WHAT_IF_HINT, action.perform) : [],
  );
}

/**
 * Returns the timeline's context menu for a message, event, moment or server. It has the action of
 * a plain click, the alternative actions, and commands to go to or inspect the subject.
 */
export function getTimelineMenu(session: Session, subject: TimelineMenuSubject | null): Menu {
  const { record, store } = session;
  const { trace, eventIndex } = store.getState();
  if (subject?.kind === 'server') {
    const { server } = subject;
    return {
      title: formatAddress(server),
      actions: [...SERVER_COMMANDS, inspect(subject)],
      target: server,
    };
  }
  if (subject && subject.kind !== 'arrow') {
    const step = clamp(Math.floor(subject.step), 0, eventIndex);
    const whatIfs =
      subject.kind === 'event'
        ? getWhatIfCommands(session, 'event', step)
        : offer(
            subject.lane < CLERK_ADDRESS_BASE
              ? SANDBOX_CLICKS.atMoment(record, subject.lane, step)
              : null,
          );
    return {
      title: `Event ${step}: ${record.narrationAt(step)?.headline ?? 'the beginning'}`,
      actions: [
        ...whatIfs,
        ...(subject.kind === 'lane' ? offerProposal(session, subject.lane, step) : []),
        goTo(step, 'Shows the run just after this event.'),
        ...(step > 0 ? [inspect({ kind: 'event', depth: step })] : []),
      ],
      target: step,
    };
  }
  const message = subject && trace.messages[subject.id - 1];
  if (!message) return { title: 'Message', actions: [], target: 0 };
  const { id, sentEventIndex } = message;
  const isDropped = getMessageFateAt(message, eventIndex) === 'dropped';
  return {
    title: renderPhrase(getMessageTitleWithRoute(message), getVocabulary(store.getState())),
    actions: [
      ...MESSAGE_COMMANDS,
      ...offer(isDropped ? SANDBOX_CLICKS.atPastMessage(record, message) : null),
      ...getWhatIfCommands(session, 'message', id),
      ...offerAfterArrival(session, message),
      goTo(sentEventIndex, 'Shows the run just after the message was sent.'),
      inspect({ kind: 'message', id }),
    ],
    target: id,
  };
}

/**
 * Returns the timeline's context menu during a puzzle. It has only the move that a click would
 * make, and *Go to this moment*. Any other command would end the puzzle.
 */
export function getPuzzleMenu(
  session: Session,
  subject: TimelineMenuSubject | null,
  challenge: Challenge,
): Menu {
  const menu = getTimelineMenu(session, subject);
  const move = subject && findPuzzleMove(session, subject, challenge);
  const ways = menu.actions.filter(({ label }) => label === GO_TO_LABEL);
  return { ...menu, actions: [...offer(move), ...ways] };
}

function findPuzzleMove(
  { record, store }: Session,
  subject: TimelineMenuSubject,
  challenge: Challenge,
): ClickAction | null | undefined {
  const { trace, snapshot, eventIndex } = store.getState();
  const clicks = getPuzzleClicks(challenge);
  if (subject.kind === 'event') return null;
  if (subject.kind === 'server') return clicks.atServer(snapshot, subject.server);
  if (subject.kind === 'lane') {
    const step = clamp(Math.floor(subject.step), 0, eventIndex);
    return subject.lane < CLERK_ADDRESS_BASE ? clicks.atMoment?.(record, subject.lane, step) : null;
  }
  const message = trace.messages[subject.id - 1];
  if (!message) return null;
  return getMessageFateAt(message, eventIndex) === 'underWay'
    ? clicks.atMessage(snapshot, message.id)
    : clicks.atPastMessage?.(record, message);
}
