/*
 * Checks against the trace that the timeline's columns show events in their true order. It reads
 * only what the diagram shows.
 */

import { deepStrictEqual } from 'node:assert';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { describeMessage, isRoutineMessage } from '#protocols/registry/presenters';
import { compareBallots } from '#protocols/shared/ballot';
import { decodeOperation } from '#protocols/shared/kv/index';
import { formatAddress } from '#simulator/address';
import { getText } from '../../types/marks.ts';
import { getChip, listMessageIds } from './columnParts.ts';

const STATUS_KEY = /^(crash|restart|pause|resume|network|lead) /;
const DECISION_MARKS = ['decided', 'learned'];

/**
 * Returns the columns that show a fault, a repair or a won election, with the events at which each
 * began and ended. Only an election spans more than one event.
 */
const listTurningPoints = (columns) =>
  columns.flatMap(({ key, name, firstStep, footer = [], tally }, index) => {
    if (STATUS_KEY.test(key)) return { key, name, index, began: firstStep, ended: firstStep };
    if (!getText([footer]).endsWith('is leader')) return [];
    return { name, index, began: firstStep, ended: tally.steps[tally.majority - 1] };
  });

/**
 * Returns the decision events that a marker in a timeline column shows. They are matched by time as
 * well as by the slots that the marker names, because a server that loses its disk decides again.
 */
function listDecisions({ trace, eventIndex }, column, mark) {
  const slots = mark.label.map(({ text }) => Number(text));
  const isShown = (one) => mark.kind === 'learned' || slots.includes(one.slot);
  const step = mark.kind === 'learned' ? (mark.own?.step ?? mark.request.end.step) : null;
  return trace.slotEvents.filter(
    (one) =>
      one.kind === 'decision' &&
      one.server === mark.lane &&
      one.eventIndex <= Math.min(eventIndex, column.lastStep) &&
      (step === null ? one.eventIndex >= column.firstStep : one.eventIndex === step) &&
      isShown(one),
  );
}

/**
 * Returns the indexes of the events that a marker in a timeline column shows. A message that has
 * not arrived counts at the event that sent it.
 */
function listSteps(source, column, mark) {
  if (DECISION_MARKS.includes(mark.kind)) {
    const decisions = listDecisions(source, column, mark);
    deepStrictEqual(decisions.length > 0, true, `S${mark.lane} decides in ${column.name}`);
    return decisions.map(({ eventIndex }) => eventIndex);
  }
  if (mark.own) return [mark.own.step];
  const message = source.trace.messages[(mark.request ?? mark.message)?.id - 1];
  if (!message) return [column.firstStep];
  const hasArrived = !['lost', 'pending'].includes(mark.kind) && mark.request?.status !== 'pending';
  return [hasArrived ? message.endEventIndex : message.sentEventIndex];
}

const getRequest = ({ trace }, mark) => trace.messages[(mark.request ?? mark.message)?.id - 1];

/**
 * Whether the given column shows the crash of a message's sender while the message was in flight,
 * and the receiver handled no other message in that time, apart from routine ones.
 */
export function isOutlivedCrash({ trace, records }, message, { key = '', began }) {
  if (!message || !key.startsWith('crash')) return false;
  const { from, to, sentEventIndex, endEventIndex } = message;
  const isMeanwhile = (step) => sentEventIndex < step && step < endEventIndex;
  const hasHandledAnother = trace.messages.some(
    (one) =>
      one.to === to &&
      one.fate === 'received' &&
      isMeanwhile(one.endEventIndex) &&
      !isRoutineMessage(one.message),
  );
  return records.eventAt(began).node === from && isMeanwhile(began) && !hasHandledAnother;
}

/**
 * Returns an error message for each marker that says "in flight" although its message is not, and
 * for each column of late prepares whose heading gives them a value.
 */
function findFalseWords(source, columns) {
  return columns.flatMap((column) =>
    column.marks.flatMap((mark) => {
      const place = `S${mark.lane} in “${column.name}”`;
      const text = getText([mark.label ?? []]);
      const status = mark.request?.status;
      if (text.includes('in flight') && status !== 'pending') return `${place} is not in flight`;
      const request = getRequest(source, mark);
      const isPrepare = request && describeMessage(request.message).category === 'prepare';
      const hasValue = column.heading.flat().some(({ kind }) => kind === 'value');
      return column.isLate && isPrepare && hasValue ? `${place} gets a value with a prepare` : [];
    }),
  );
}

function findMisplacedMarks(source, columns) {
  const points = listTurningPoints(columns);
  return columns.flatMap((column, at) =>
    column.marks.flatMap((mark) =>
      listSteps(source, column, mark).flatMap((step) =>
        points
          .filter(({ index, began, ended }) =>
            at < index ? step > ended : at > index && step < began,
          )
          .filter((point) => !isOutlivedCrash(source, getRequest(source, mark), point))
          .map(({ name }) => `S${mark.lane} in “${column.name}” is on the wrong side of “${name}”`),
      ),
    ),
  );
}

/**
 * Returns an error message for each reply to a client that the timeline shows too early. A reply
 * must come after the columns in which its server decided its slot and all earlier slots, and after
 * any fault that preceded it.
 */
function findEarlyAnswers(source, columns) {
  const { trace, snapshot } = source;
  const points = listTurningPoints(columns);
  return columns.flatMap((column, at) => {
    const [client] = /^C\d/.exec(getText([column.remark ?? []])) ?? [];
    if (!client || column.footer) return [];
    const { clerk, id } = columns
      .slice(0, at + 1)
      .flatMap(({ decidedValue }) => (decidedValue && decodeOperation(decidedValue)) || [])
      .findLast((one) => formatAddress(one.clerk) === client);
    const call = snapshot.facts.calls.find((one) => one.clerk === clerk && one.id === id);
    const reply = trace.messages.find(
      ({ message, to, fate, endedAt }) =>
        message.kind === 'reply' &&
        to === clerk &&
        message.id === id &&
        fate === 'received' &&
        endedAt === call.returnedAt,
    );
    const { slot } = trace.slotEvents.find((one) => {
      const operation = one.kind === 'decision' && decodeOperation(one.value);
      return operation && operation.clerk === clerk && operation.id === id;
    });
    const isAwaited = (one) => one.slot <= slot && one.eventIndex <= reply.sentEventIndex;
    const awaited = columns
      .slice(at + 1)
      .filter((later) =>
        later.marks
          .filter(({ kind, lane }) => DECISION_MARKS.includes(kind) && lane === reply.from)
          .some((mark) => listDecisions(source, later, mark).some(isAwaited)),
      );
    const earlier = points.filter(({ index, ended }) => index > at && ended < reply.sentEventIndex);
    return [...awaited, ...earlier].map(({ name }) => `${client}’s answer stands before “${name}”`);
  });
}

/**
 * Returns an error message wherever the timeline seems to show a broken promise: a server's
 * rejection, and further right on its lane a promise or a vote for a ballot below the one that it
 * had seen.
 */
function findBrokenPromises({ trace, snapshot }, columns) {
  if (snapshot.violations.length > 0) return [];
  const describe = (journey) => journey && describeMessage(trace.messages[journey.id - 1].message);
  const marks = columns.flatMap((column) => column.marks.map((mark) => ({ ...mark, column })));
  return marks.flatMap(({ kind, lane, answer, column }, at) => {
    const seen = kind === 'rejected' && column.phase && describe(answer)?.higherBallot;
    if (!seen) return [];
    return marks
      .slice(at + 1)
      .filter((one) => one.lane === lane && one.column.phase && one.request)
      .filter((one) => one.kind === 'promised' || one.kind === 'accepted')
      .filter((one) => compareBallots(describe(one.request).ballot, seen) < 0)
      .map((one) => `S${lane} rejects “${column.name}” and then agrees to “${one.column.name}”`);
  });
}

/**
 * Returns an error message for each column that names a sender, but shows a server learning the
 * decision from someone else. It also reports a decided round that shows no majority of votes.
 */
function findFalseSenders({ trace, snapshot }, columns) {
  return columns.flatMap(({ name, marks, proposer, fullHeading, decidedValue }) => {
    const untold = marks
      .filter(({ kind, lane }) => kind === 'learned' && proposer !== undefined && lane !== proposer)
      .filter(({ request }) => trace.messages[request?.id - 1]?.from !== proposer)
      .map(({ lane }) => `S${proposer} has not told S${lane} in “${name}”`);
    const title = fullHeading?.[0][0].text;
    const isRound = decidedValue !== undefined && (title === 'phase 2' || title === 'all phases');
    const voters = marks.filter(({ kind }) => kind === 'accepted' || kind === 'decided');
    const lacksMajority = isRound && 2 * voters.length <= snapshot.world.nodes.length;
    return lacksMajority ? [...untold, `“${name}” has no majority`] : untold;
  });
}

export function checkTimes(source, { columns }) {
  const finders = [
    findMisplacedMarks,
    findEarlyAnswers,
    findFalseWords,
    findBrokenPromises,
    findFalseSenders,
  ];
  deepStrictEqual(
    finders.flatMap((find) => find(source, columns)),
    [],
  );
}

/**
 * Checks the horizontal bars that label a group of timeline columns with a slot. Every column under
 * such a bar must belong to that slot, or to no slot.
 */
export function checkBars(model, { bars, folds, columns }) {
  const places = [
    ...columns.map(({ column, x1, x2 }) => ({ x1, x2, contents: [column] })),
    ...folds.map(({ first, last, x1, x2 }) => ({
      x1,
      x2,
      contents: model.columns.slice(Math.max(0, first), last + 1),
    })),
  ];
  for (const { box, texts } of bars) {
    const [named] = /\d+$/.exec(getText(texts.map(({ label }) => label))) ?? [];
    if (!named) continue;
    const strangers = places
      .filter(({ x1, x2 }) => x1 < box.x + box.width && box.x < x2)
      .flatMap(({ contents }) => contents)
      .filter(({ slotName }) => slotName && slotName[0].narrowText !== named);
    deepStrictEqual(
      strangers.map(({ name }) => name),
      [],
      `under the bar of slot ${named}`,
    );
  }
}

/**
 * Checks that, in the timeline's *Ballots* view, each message and reported vote belongs to the slot
 * that is named above it.
 */
export function checkSlots(source, { columns }) {
  const getSlot = (column) => column?.slotName && Number(column.slotName[0].narrowText);
  for (const [at, column] of columns.entries()) {
    const named = columns.slice(0, at + 1).findLast(({ slotName }) => slotName);
    const slot = getSlot(named ?? columns.find(({ slotName }) => slotName));
    if (slot === undefined) continue;
    for (const mark of column.marks) {
      const place = `S${mark.lane} in “${column.name}”, under slot ${slot}`;
      if (mark.isReport) {
        const votes = getSlotFacts(source.snapshot.facts, slot)
          .ballots.filter(({ acceptors }) => acceptors.includes(mark.lane))
          .map(({ value }) => getChip(source, value).text);
        const reported = mark.label.find(({ kind }) => kind === 'value').text;
        deepStrictEqual(votes.includes(reported), true, `${place} reports ${reported}`);
      }
      // A heartbeat that preempts a leader, or tells it several decisions, is about no one slot.
      if (mark.kind === 'preempted' || mark.kind === 'learned') continue;
      for (const id of listMessageIds(mark)) {
        const { slots, coversAllSlots } = describeMessage(source.trace.messages[id - 1].message);
        deepStrictEqual(coversAllSlots || !slots?.length || slots.includes(slot), true, place);
      }
    }
  }
}

/**
 * Checks that, when a leader's accept is rejected because of a higher ballot, at least one of that
 * ballot's rejections is not treated as a late message that may be hidden.
 */
export function checkStoppedLeaders(source, { columns }) {
  const isStopping = ({ kind, answer }, column) => {
    if (kind !== 'rejected' || !answer || !column.key.startsWith('accept')) return false;
    const request = getRequest(
      source,
      column.marks.find((one) => one.answer === answer),
    ).message;
    const { higherBallot } = describeMessage(source.trace.messages[answer.id - 1].message);
    return compareBallots(higherBallot ?? null, describeMessage(request).ballot) > 0;
  };
  const stopping = columns.filter((column) => column.marks.some((one) => isStopping(one, column)));
  for (const { group, name } of stopping) {
    const shown = columns.filter(
      (one) => one.group === group && one.marks.some(({ kind }) => kind === 'rejected'),
    );
    deepStrictEqual(
      shown.some(({ noise }) => noise !== 'message'),
      true,
      name,
    );
  }
}
