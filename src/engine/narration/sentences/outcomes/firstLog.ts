/*
 * Sentences for the closing caption of a run that began with a prepared log. They are used if the
 * run had no hole to fill and the user has sent no request.
 */

import { sort } from 'd3-array';
import { getProtocol } from '#protocols/registry/protocols';
import { getServerDataAt, getSlotState } from '#protocols/registry/serverQueries';
import { phrase } from '#protocols/shared/phrase';
import { nameValue } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import type { DecisionEvent } from '../../../history/slotTrace.ts';
import { cite } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { nameSlots, type Sentence } from './names.ts';

/**
 * For a run that began with a prepared log, returns a sentence that says which of the initially
 * accepted values have since been decided. Returns null once the user has sent a request.
 */
export function describeKeptVotes(scope: OutcomeScope): Sentence {
  const { run, requests, decisions } = scope;
  if (!run.scenario.prelude || requests.length > 0) return null;
  const { world } = run.initial;
  const wasAccepted = ({ slot, value }: DecisionEvent): boolean =>
    world.nodes.some(
      ({ address }) => getSlotState(getServerDataAt(world, address), slot)?.vote?.value === value,
    );
  const kept = decisions.filter(wasAccepted);
  const [first] = kept;
  if (!first) return null;
  const slots = nameSlots(scope, ...sort(kept.map(({ slot }) => slot)));
  return cite(
    kept.length === 1
      ? phrase`${nameValue(first.value)} was accepted at the start, and is now decided in ${slots}`
      : phrase`${slots} are now decided, each with a value that was accepted at the start`,
    { server: first.server, slot: first.slot },
  );
}

/**
 * For a run that began with a prepared log, returns a sentence saying that the elected leader found
 * no slot that it had to finish.
 */
export function describeIdleElection(scope: OutcomeScope): Sentence {
  const { run, trace, eventIndex, requests, actions, events, snapshot } = scope;
  const election = events.findLast(({ kind }) => kind === 'lead');
  if (!run.scenario.prelude || requests.length + actions.length > 0 || election?.kind !== 'lead')
    return null;
  const hasProposed = trace.attempts.some(
    (one) => one.slot !== null && one.startedAt <= eventIndex,
  );
  const { server } = election;
  const { slotName } = getProtocol(snapshot.protocol);
  return hasProposed
    ? null
    : cite(
        phrase`${formatAddress(server)} was elected leader, and found no ${slotName} to finish`,
        { server },
      );
}
