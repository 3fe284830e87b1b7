/* Chooses what the two pictures of a comparison show: one slot, and the cause of the difference. */

import type { ClerkCall } from '#protocols/api/clerkCalls';
import { isSameOperation } from '#protocols/shared/kv/index';
import { phrase, renderPhrase } from '#protocols/shared/phrase';
import { nameNewValue } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import type { TracedMessage } from '../../history/runTrace.ts';
import {
  cite,
  citeMessage,
  type Evidence,
  joinEvidence,
  NO_EVIDENCE,
  type Statement,
} from '../../narration/facts/evidence.ts';
import { explainRun } from '../../narration/facts/explainRun.ts';
import { findAttemptedSlot } from '../../narration/facts/openRound.ts';
import { describeOpenedRound } from '../../narration/sentences/describeOpenedRound.ts';
import { getMessageSlot, isHeartbeat } from '../../snapshot/messageTitles.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import type { SessionState } from '../state/state.ts';
import { getVocabulary } from '../state/vocabulary.ts';
import { resolveCaption } from '../views/caption.ts';
import { getCaptionBelowHoldUp, getHoldUp } from '../views/holdUp.ts';
import type { OutcomeDifference } from './outcomeDifference.ts';
import { mapPair, type Pair } from './pair.ts';
import { listChosen, type PlayedRun } from './playRun.ts';
import type { DifferingRun } from './runTitles.ts';

/** What one picture of a comparison is about. */
export interface RunFocus {
  readonly caption: string;
  /** The slot, which is the same in both pictures, and the messages to label. */
  readonly evidence: Evidence & { readonly slot: number };
  /** The last event that the timeline shows. Later requests would push the difference out of view. */
  readonly lastStep: number;
}

/** Where a run parts from the other one, and the message at which it does, if there is one. */
interface Parting {
  readonly eventIndex: number;
  readonly message: TracedMessage | undefined;
}

export function focusRuns(
  runs: Pair<DifferingRun>,
  { slots, call }: OutcomeDifference,
): Pair<RunFocus> {
  const partings = mapPair(runs, findParting);
  const first = runs[0].ownActions.length > 0 || runs[1].ownActions.length === 0 ? 0 : 1;
  const { message, eventIndex } = partings[first];
  const slot =
    slots[0] ??
    (message && getMessageSlot(message.message)) ??
    runs[first].end.trace.choices.find((one) => one.eventIndex > eventIndex)?.slot ??
    findAttemptedSlot({ trace: runs[first].end.trace, eventIndex }) ??
    runs[first].end.getCurrentSlot();

  return mapPair(runs, ({ end }, _, side) => {
    const { trace, length, snapshot } = end;
    const parting = partings[side];
    const reply = call ? findReply(trace.messages, call) : undefined;
    const choice = trace.choices.findLast((one) => one.slot === slot);
    const attempt = trace.attempts.findLast((one) => one.slot === slot);
    const shownUntil = Math.max(
      parting.eventIndex,
      choice?.eventIndex ?? attempt?.startedAt ?? length,
      call ? (reply?.endEventIndex ?? length) : 0,
    );
    const nextRequest = trace.requests.find((one) => one.eventIndex > shownUntil);
    const lastStep = nextRequest ? nextRequest.eventIndex - 1 : length;
    const outcome = describeEnd(end);
    const isSlotThePoint = !call && slot === slots[0] && listChosen(snapshot, slot).length > 0;
    const isBesidePoint = nextRequest || (isSlotThePoint && !isAboutSlot(outcome.evidence, slot));
    const { text, evidence } = isBesidePoint ? describeSlot(end, slot, lastStep) : outcome;
    const citations = [...citeMessage(parting.message), ...citeMessage(reply)];
    return {
      caption: renderPhrase(text, getVocabulary(end)),
      evidence: { ...joinEvidence({ ...NO_EVIDENCE, citations }, evidence), slot },
      lastStep,
    };
  });
}

function findParting(run: DifferingRun, other: DifferingRun): Parting {
  const [action] = run.ownActions;
  if (action?.message) return action;
  const [rival] = other.ownActions;
  // The lack of a crash or a request is nothing that a picture could point at.
  if (!action && rival && !rival.message) return { message: undefined, eventIndex: 0 };
  const message = findFirstOwnMessage(run, other);
  if (!action) return { message, eventIndex: message?.sentEventIndex ?? run.end.length };
  // A message that follows a crash is only one of its effects.
  const isCause = message && message.sentEventIndex < action.eventIndex;
  return { message: isCause ? message : undefined, eventIndex: action.eventIndex };
}

/**
 * Returns the first message that a run sends differently from the other run, or that meets another
 * fate there. Heartbeats are left out, because any difference in timing changes them. So are the
 * messages still in flight, because nothing has come of them.
 */
function findFirstOwnMessage(own: PlayedRun, other: PlayedRun): TracedMessage | undefined {
  const [owns, others] = mapPair([own, other], ({ end }) =>
    end.trace.messages.filter(({ message }) => !isHeartbeat(message)),
  );
  const identify = (one: TracedMessage | undefined): string =>
    JSON.stringify(one && [one.from, one.to, one.message, one.fate === 'dropped']);
  return owns.find(
    (one, index) => one.fate !== 'underWay' && identify(one) !== identify(others[index]),
  );
}

const findReply = (
  messages: readonly TracedMessage[],
  call: ClerkCall,
): TracedMessage | undefined =>
  messages.find(
    ({ message, fate }) =>
      message.kind === 'reply' && fate === 'received' && isSameOperation(message, call),
  );

const isAboutSlot = ({ slot: own, holes = [] }: Evidence, slot: number): boolean =>
  own === slot || holes.some(([first, last]) => first <= slot && slot <= last);

/** Returns what the sandbox says at the end of a run, including what keeps it from going on. */
const describeEnd = (end: SessionState): Statement => ({
  text: [getHoldUp(end)?.text, getCaptionBelowHoldUp(end)].filter(Boolean).join(' '),
  evidence: resolveCaption(end).evidence,
});

/** Says how a slot got its value, for a run whose own caption is about something else. */
function describeSlot(end: SessionState, slot: number, lastStep: number): Statement {
  const snapshot = end.records.snapshotAt(lastStep) ?? end.snapshot;
  const { adoption } = explainRun({ ...end, eventIndex: lastStep, snapshot }, slot);
  const [value, second] = listChosen(end.snapshot, slot);
  if (
    !adoption?.promise ||
    adoption.slot !== slot ||
    adoption.value !== value ||
    second !== undefined
  )
    return cite(describeOpenedRound({ slot, lastStep }, end), {});
  const { from, to } = adoption.promise;
  const { position } = getProtocolLabels(snapshot.protocol);
  return cite(
    phrase`${formatAddress(to)} had to adopt ${nameNewValue(value)} in ${position} ${slot} from ${formatAddress(from)}’s promise.`,
    { citations: citeMessage(adoption.promise) },
  );
}
