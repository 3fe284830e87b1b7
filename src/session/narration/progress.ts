import type { SlotFacts } from '../../check/recordFacts';
import { forEachEntry } from '../../lib/intMap';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatList, formatShortValue } from '../../paxos/ruleText';
import { getLogEntryLabel } from '../../paxos/valueLabels';
import type { Step } from '../../scenario/format';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import { formatServerList } from './describeEnvironment';
import { describeProgressObstacle, isOrAre, isUp } from './obstacles';
import { getProtocolLabels } from './protocolLabels';

/**
 * Describes the decided and undecided parts of a run that has settled.
 * @param pending the script's calls that were not made
 */
export function describeOutcome(snapshot: Snapshot, pending: readonly Step[]): PhraseOrString {
  const reason =
    describeProgressObstacle(snapshot) ?? unfinished(snapshot) ?? notProposed(snapshot, pending);
  return phrase`${describeDecisions(snapshot)} ${reason ?? 'Nothing is left to do.'}`;
}

function slotsOf({ facts }: Snapshot): readonly SlotFacts[] {
  const slots: SlotFacts[] = [];
  forEachEntry(facts.instances, (slot) => slots.push(slot));
  return slots;
}

export function describeDecisions(snapshot: Snapshot): PhraseOrString {
  const decided = slotsOf(snapshot).filter(({ learned }) => learned.length > 0);
  const [only] = decided;
  if (!only) return phrase`Nothing is decided.`;
  if (decided.length > 1) {
    const kind = `${getProtocolLabels(snapshot.protocol).position}s`;
    return phrase`${decided.length} ${kind} are decided.`;
  }
  // With a bug switched on, servers can decide different values.
  const values = [...new Set(only.learned.map(({ value }) => value))];
  return phrase`${formatList(values.map(quoted))} ${isOrAre(values.length)} decided.`;
}

/** The first proposal that no server has seen through. */
function unfinished(snapshot: Snapshot): PhraseOrString | null {
  const { world } = snapshot;
  const open = slotsOf(snapshot).find(
    ({ proposed, learned }) => proposed.length > 0 && learned.length === 0,
  );
  if (!open) return null;
  const [choice] = open.chosen;
  const state = choice
    ? phrase`A majority accepted ${quoted(choice.value)}, but no server knows that`
    : phrase`No majority accepted ${open.proposed.map(quoted).join(' or ')}`;
  const proposers = open.begun.map(({ proposer }) => proposer);
  if (proposers.length === 0 || proposers.some((one) => isUp(world, one))) return phrase`${state}.`;
  const who = proposers.length === 1 ? 'the only proposer' : 'the only proposers';
  return phrase`${state}: ${formatServerList(proposers)}, ${who}, ${isOrAre(proposers.length)} down.`;
}

function notProposed({ world }: Snapshot, pending: readonly Step[]): string | null {
  for (const { verb, arg } of pending) {
    if (verb === 'propose') return `No leader is elected to propose ${quoted(arg.value)}.`;
    if (
      verb === 'start' &&
      !world.nodes.some(
        ({ address }) => formatAddress(address) === arg.peer && isUp(world, address),
      )
    )
      return `${arg.peer} is down, so it cannot propose ${quoted(arg.value)}.`;
  }
  const waiting = world.clerks.find(({ state }) => state?.context.operation);
  return waiting ? `${formatAddress(waiting.address)} is still waiting for a reply.` : null;
}

const quoted = (value: string): string => `“${formatShortValue(getLogEntryLabel(value).text)}”`;
