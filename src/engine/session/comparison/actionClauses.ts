/* Words a single action for the title of a compared run. */

import { encodeOperation } from '#protocols/shared/kv/index';
import { formatOperation, formatServers, pluralize } from '#protocols/shared/ruleText';
import { translateVocabulary } from '#protocols/shared/translateVocabulary';
import { formatAddress } from '#simulator/address';
import { isFaultOrRepair } from '#simulator/eventTraits';
import type { Action } from '../../history/externalEvents.ts';
import { type Fault, toFault } from '../../narration/facts/faults.ts';
import { describeFault, nameMessage } from '../../narration/sentences/faultWords.ts';
import { getVocabulary } from '../state/vocabulary.ts';
import type { PlayedRun } from './playRun.ts';

/** A part of a title, and its opposite for the title of the other run. */
export type Clause = readonly [done: string, notDone: string];

/** The most clauses that a title lists. It only counts the rest, which nobody would read. */
const MAX_CLAUSES = 5;

export function joinClauses(clauses: readonly string[]): string {
  if (clauses.length <= MAX_CLAUSES) return clauses.join('; ');
  const named = clauses.slice(0, MAX_CLAUSES - 1);
  return `${named.join('; ')}; and ${clauses.length - named.length} more`;
}

/** Calls the messages in a built-in text what the run's arrows call them, such as P2A. */
export const inWordsOf = ({ end }: PlayedRun, text: string): string =>
  translateVocabulary(text, getVocabulary(end));

export const toFaultClause = (fault: Fault, run: PlayedRun): Clause => [
  inWordsOf(run, describeFault(fault, 'present')),
  inWordsOf(run, describeFault(fault, 'negated')),
];

export const extendClause = ([done, notDone]: Clause, words: string): Clause => [
  done + words,
  notDone + words,
];

const conjugate = (subject: string, verb: string, object = ''): Clause =>
  extendClause([`${subject} ${verb}s`, `${subject} does not ${verb}`], object && ` ${object}`);

/** Returns the clause for one action of a run, without its moment. */
export function describeAction(action: Action, run: PlayedRun): Clause {
  const { event, message, eventIndex } = action;
  if (event.type === 'deliver')
    return conjugate(message ? inWordsOf(run, nameMessage(message)) : 'a message', 'arrive');
  if (event.type === 'wait') return conjugate('time', 'advance');
  if (event.type === 'fire')
    return conjugate(`${formatAddress(event.node)}’s timer`, 'fire', 'early');
  if (event.type === 'rules') return ['the bugs change', 'the bugs do not change'];
  if (event.type === 'weather' || event.type === 'timeouts') {
    const setting = event.type === 'weather' ? 'the network conditions' : 'the timeouts';
    const change = run.end.records
      .narrationAt(eventIndex)
      ?.headline.replace(/^From now on,? |\.$/g, '');
    return [`${setting} change (${change})`, `there is no such change of ${setting}`];
  }
  if (isFaultOrRepair(event)) {
    const groups = event.type === 'partition' ? event.groups : [];
    const sides = groups.map((side) => side.map(formatAddress).join(', ')).join(' | ');
    return extendClause(toFaultClause(toFault(action), run), sides && ` (${sides})`);
  }
  const { request, node } = event;
  const caller = formatAddress(node);
  switch (request.type) {
    case 'call':
      return conjugate(
        caller,
        'send',
        formatOperation(encodeOperation({ ...request.call, clerk: node, id: 1 })),
      );
    case 'workload':
      return conjugate(caller, 'queue', pluralize(request.calls.length, 'request'));
    case 'redirect':
      return conjugate(caller, 'turn', `to ${formatServers(request.servers)}`);
    case 'done':
      return conjugate(caller, 'call', `Done(${request.seq})`);
    case 'start':
      return conjugate(
        caller,
        'propose',
        `${formatOperation(request.value)} in instance ${request.seq}`,
      );
    case 'propose':
      return conjugate(caller, 'propose', formatOperation(request.value));
  }
}
