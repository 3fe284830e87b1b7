import { getAcceptorsAt } from '../../cluster/members';
import { getMessageCategory } from '../../cluster/messages';
import { describeMessage } from '../../cluster/presenters';
import { type Ballot, compareBallots, formatBallot } from '../../paxos/ballot';
import { NO_OP, type Value } from '../../paxos/value';
import { isSameVote } from '../../paxos/vote';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import type { Snapshot } from '../../scenario/run';
import {
  type AcceptorChange,
  getPromisedBallot,
  listAcceptorChanges,
} from '../../session/explanation/acceptorChanges';
import type { Contest, ContestBallot, ContestProposal } from '../../session/explanation/contest';
import { listDecisions } from '../../session/explanation/contest';
import type { TracedMessage } from '../../session/indexes/runTrace';
import { getLogCell } from '../../session/queries/logCells';
import { type Address, formatAddress } from '../../sim/address';
import {
  getText,
  type Label,
  type TimelineArrow,
  type TimelineNote,
} from '../../ui/diagrams/timeline/model';
import type { TimelineSource } from './buildTimelineModel';
import { createLabel, getValuePart, type LabelContext } from './labelParts';

const MAX_NAMED_SLOTS = 2;

type Context = TimelineSource & LabelContext;

/** A mark for each promise and vote. Under a leader, the lanes begin with the promises that stand already. */
export function getMarks(
  contest: Contest,
  firstStep: number,
  context: Context,
): readonly TimelineNote[] {
  const { slot, firstEvent, changes } = contest;
  const before = context.records.snapshotAt(Math.max(0, firstStep - 1)) as Snapshot;
  const standing = getAcceptorsAt(before.world, slot).flatMap((acceptor): AcceptorChange | [] => {
    const ballot = getPromisedBallot(before, acceptor, slot);
    return ballot ? { acceptor, ballot, value: null, eventIndex: firstStep - 0.25 } : [];
  });
  const earlier = listAcceptorChanges(context.records, slot, firstStep, firstEvent - 1);
  return [...standing, ...earlier, ...changes].map((change) =>
    createMark(change, contest, context),
  );
}

function createMark(
  change: AcceptorChange,
  { slot, choices }: Contest,
  context: Context,
): TimelineNote {
  const { acceptor, value, eventIndex } = change;
  const { terms } = context;
  const ballot = formatBallot(change.ballot);
  const place = { lane: acceptor, at: context.getMoment(eventIndex), ballot };
  const owner = `${formatAddress(acceptor)} in ${terms.position} ${slot}`;
  if (value === null)
    return {
      ...place,
      lines: [createLabel([terms.promised, ballot])],
      briefLines: [createLabel(['P']), createLabel([ballot])],
      mark: { state: 'promised', isChosen: false, name: `${owner}: ${terms.promised} ${ballot}` },
    };
  const isChosen = choices.some(
    (choice) =>
      isSameVote(choice, { ballot: change.ballot, value }) && choice.acceptors.includes(acceptor),
  );
  const chip = getValuePart(value, context);
  const vote: Label = isChosen ? [chip, { text: '★', tone: 'chosen' }] : [chip];
  const name = `${owner}: ${terms.accepted} ${chip.text} at ${ballot}${isChosen ? `, ${terms.chosen} by this vote` : ''}`;
  return {
    ...place,
    lines: [createLabel([terms.accepted, ballot]), vote],
    briefLines: [createLabel(['A', ballot]), vote],
    mark: { state: 'accepted', isChosen, name },
  };
}

/** What a ballot's proposer wanted, why its phase 2 has its value, and why it was rejected. */
export function getBallotNotes(
  { ballot, startedAt, ownValue, proposal, abandonedAt, rejection, rejectedBy }: ContestBallot,
  slot: number,
  context: Context,
): readonly TimelineNote[] {
  const name = formatBallot(ballot);
  const proposer = formatAddress(ballot.server);
  const createNote = (
    lane: Address,
    step: number,
    [full, brief = full]: Wording,
  ): TimelineNote => ({
    lane,
    at: context.getMoment(step),
    ballot: name,
    lines: [full],
    briefLines: [brief],
    importance: 'evidence',
  });
  const notes: TimelineNote[] = [];
  if (ownValue !== null) {
    const chip = getValuePart(ownValue, context);
    const start = ownValue === NO_OP ? context.records.snapshotAt(startedAt - 1) : undefined;
    const fillsHole = start !== undefined && getLogCell(start, ballot.server, slot).hole;
    const cause = fillsHole ? 'hole:' : '';
    const label = createLabel([cause, `${proposer}’s own value`, chip], 'strong');
    const brief = createLabel([cause, 'own', chip], 'strong');
    notes.push({ ...createNote(ballot.server, startedAt, [label, brief]), isSaidOnce: true });
  }
  if (proposal)
    notes.push(
      createNote(
        ballot.server,
        proposal.eventIndex,
        describeReason(proposer, proposal, ownValue === null, context),
      ),
    );
  if (abandonedAt !== null) {
    const full = `${proposer} learns the decision: no phase 2`;
    const note = createNote(ballot.server, abandonedAt, [
      createLabel([full], 'strong'),
      createLabel(['no phase 2'], 'strong'),
    ]);
    notes.push({ ...note, importance: 'essential' });
  }
  if (rejection) {
    const { request, reply, promised } = rejection;
    const kind = getMessageCategory(request.message);
    const toLines = (...texts: string[]): Label[] =>
      texts.map((text) => createLabel([text], 'fault'));
    const subject = `${rejectedBy.map(formatAddress).join(', ')} ${rejectedBy.length > 1 ? 'reject' : 'rejects'}`;
    const [cause, briefCause] = describeRefusal(ballot, promised, context);
    notes.push({
      ...createNote(reply.from, reply.sentEventIndex, [[]]),
      lines: toLines(subject, `${kind} ${name}:`, cause),
      briefLines: toLines('rejects', name, briefCause),
    });
  }
  return notes;
}

/** Why an acceptor with this promise refused the ballot, in full and in brief. */
function describeRefusal(
  ballot: Ballot,
  promised: Ballot,
  { terms }: Context,
): readonly [full: string, brief: string] {
  const order = compareBallots(ballot, promised);
  const name = formatBallot(promised);
  if (order < 0) return [`${terms.promised} ${name}`, `< ${name}`];
  // A prepare is also refused if its own ballot has got there first.
  if (order === 0) return [`already ${terms.promised} ${name}`, 'as seen'];
  // Under a leader, an acceptor votes only in the very ballot that it has promised.
  return [`not ${terms.promised} yet`, `(not ${terms.promised})`];
}

type Wording = readonly [full: Label, brief?: Label];

/** The full wording names the proposer, because a note between two lanes could belong to either. */
function describeReason(
  proposer: string,
  { basis, value, highest, beaten, report }: ContestProposal,
  isLeader: boolean,
  context: Context,
): Wording {
  if (basis === 'againstRule') return [createLabel(['rule broken'], 'warning')];
  if (!highest) {
    const [full, brief] = nameFreeValue(proposer, value, isLeader);
    return [
      createLabel([`no vote reported: ${full}`], 'strong'),
      createLabel([`no vote: ${brief}`], 'strong'),
    ];
  }
  const chip = getValuePart(value, context);
  const origin = formatBallot(highest.ballot);
  if (!beaten) {
    const adopts = ['adopts', chip, 'from', origin];
    return [
      createLabel([proposer, ...adopts, report ? '' : '(its own vote)'], 'strong'),
      createLabel(adopts, 'strong'),
    ];
  }
  return [
    createLabel(
      [
        chip,
        'at',
        origin,
        'beats',
        getValuePart(beaten.value, context),
        'at',
        formatBallot(beaten.ballot),
      ],
      'strong',
    ),
  ];
}

/** What a proposer proposes if no vote binds it, in full and in brief. */
function nameFreeValue(proposer: string, value: Value, isLeader: boolean): readonly string[] {
  if (value === NO_OP) return ['no-op', 'no-op'];
  if (isLeader) return ['client’s value', 'client’s value'];
  return [`${proposer}’s own value`, 'own value'];
}

/** Among marks, a bare "crashed" between two lanes could belong to either. */
export function nameCrashedServer(note: TimelineNote): TimelineNote {
  if (!note.isCrash) return note;
  const text = `${formatAddress(note.lane)} ${getText(note.lines)}`;
  return { ...note, lines: [createLabel([text], 'fault')], briefLines: note.lines };
}

export function getDecisionNote({ slot }: Contest, context: Context): readonly TimelineNote[] {
  return listDecisions(context, slot)
    .slice(0, 1)
    .map(({ server, eventIndex }) => ({
      lane: server,
      at: context.getMoment(eventIndex),
      lines: [createLabel([context.terms.decided], 'decided')],
    }));
}

/** The rounds of other slots are pale, so each is named once, with its value if it has one yet. */
export function getOtherSlotNotes(
  contest: Contest,
  arrows: readonly TimelineArrow[],
  context: Context,
): readonly TimelineNote[] {
  const notes = new Map<number, TimelineNote>();
  for (const { id, from, sent, category } of arrows) {
    const { slots, values, routine } = describeMessage(
      (context.trace.messages[id - 1] as TracedMessage).message,
    );
    const slot = slots?.[0] ?? contest.slot;
    const beginsPhase = (category === 'prepare' || category === 'accept') && routine === null;
    if (slot === contest.slot || !beginsPhase) continue;
    const [proposed] = values;
    const { chosen } = getSlotFacts(context.snapshot.facts, slot);
    const isChosen = chosen.some(({ value }) => value === proposed?.value);
    const chip = proposed ? getValuePart(proposed.value, context) : '';
    const describe = (word: string): Label => [
      ...createLabel([`${word} ${slot}${proposed ? ':' : ''}`, chip]),
      ...createLabel([isChosen ? '★' : ''], 'chosen'),
    ];
    const { position, shortPosition } = context.terms;
    notes.set(slot, {
      lane: from,
      at: sent,
      lines: [describe(position)],
      briefLines: [describe(shortPosition)],
      namesOtherSlot: true,
    });
  }
  // A new leader may propose in many slots at once, and there is room to insist on only a few.
  return [...notes.values()].map((note, i) => ({
    ...note,
    importance: i < MAX_NAMED_SLOTS ? 'evidence' : 'normal',
  }));
}
