/* Writes the titles of a comparison's two runs, which say what was done in each and not in the other. */

import { group } from 'd3-array';
import { renderPhrase } from '#protocols/shared/phrase';
import { capitalize } from '#protocols/shared/protocolLabels';
import { formatServers, formatThousands } from '#protocols/shared/ruleText';
import { hasTrait, isFaultOrRepair } from '#simulator/eventTraits';
import { microsToMs } from '#simulator/time';
import type { Action } from '../../history/externalEvents.ts';
import type { TracedMessage } from '../../history/runTrace.ts';
import { groupFaults } from '../../narration/facts/faults.ts';
import { formatQuotedBugTitles } from '../../narration/sentences/bugLabels.ts';
import { getMessageNoun } from '../../narration/sentences/faultWords.ts';
import { getMessageSlot, isHeartbeat } from '../../snapshot/messageTitles.ts';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import type { SessionState } from '../state/state.ts';
import { getVocabulary } from '../state/vocabulary.ts';
import {
  type Clause,
  describeAction,
  extendClause,
  inWordsOf,
  joinClauses,
  toFaultClause,
} from './actionClauses.ts';
import { isAlsoDelivered } from './differentActions.ts';
import { getOtherSide, mapPair, type Pair } from './pair.ts';
import { followsScript, type PlayedRun } from './playRun.ts';

export interface DifferingRun extends PlayedRun {
  /** The actions that the other run lacks, or takes at another moment. */
  readonly ownActions: readonly Action[];
}

/** The most requests in a row that a title names one by one. */
const MAX_NAMED_REQUESTS = 2;

/**
 * Returns the title of each run. A run that has no fault of its own is titled by those that it
 * lacks, as in "S1 does not crash".
 */
export function titleRuns(runs: Pair<DifferingRun>): Pair<string> {
  const bugs = mapPair(runs, ({ end }, other) => describeBugs(end, other.end));
  return mapPair(mapPair(runs, listClauses), (own, other, side) => {
    const [here, there] = [runs[side].ownActions, runs[getOtherSide(side)].ownActions];
    // A later request alone would read as the cause of what the other run's fault has done.
    const namesLack = here.length === 0 || (here.every(isCall) && !there.some(isCall));
    const lacked = namesLack ? other.map(([, notDone]) => notDone) : [];
    const parts = [...lacked, ...own.map(([done]) => done)];
    const title = joinClauses([...bugs[side], ...parts]);
    const isOnlyScripted = followsScript(runs[side]) && !followsScript(runs[getOtherSide(side)]);
    if (isOnlyScripted && bugs[side].length === 0) return `As scripted${title && ': '}${title}`;
    return capitalize(title || 'the same actions');
  });
}

const isCall = ({ event }: Action): boolean => event.type === 'call';

const formatTime = (at: number): string => `${formatThousands(Math.floor(microsToMs(at)))}\u00a0ms`;

/** Returns a clause for each bug that is not on for the same time in both runs. */
function describeBugs(own: SessionState, other: SessionState): readonly string[] {
  const listSettings = ({ scenario, trace }: SessionState) => [
    { at: 0, broken: scenario.cluster.broken },
    ...trace.rules,
  ];
  const listSwitches = (state: SessionState, bug: string): readonly string[] =>
    listSettings(state).flatMap(({ at, broken }, index, all) => {
      const isOn = broken.includes(bug);
      const wasOn = all[index - 1]?.broken.includes(bug) ?? false;
      return isOn === wasOn ? [] : `${isOn ? 'from' : 'until'} ${formatTime(at)}`;
    });
  const bugs = new Set([own, other].flatMap(listSettings).flatMap(({ broken }) => broken));
  return [...bugs].flatMap((bug) => {
    const [here, there] = mapPair([own, other], (state) => listSwitches(state, bug).join(' '));
    if (here === there) return [];
    const title = formatQuotedBugTitles(own.snapshot.protocol, [bug]);
    const name = `the bug ${renderPhrase(title, getVocabulary(own))}`;
    if (here === '') return bugs.size > 1 ? `without ${name}` : 'without the bug';
    return there === '' ? `with ${name}` : `with ${name} ${here}`;
  });
}

/** Returns the clauses for a run's own actions. Several faults or requests in a row share one. */
function listClauses(own: DifferingRun, other: DifferingRun): readonly Clause[] {
  const describeMoment = createMomentDescriber(own, other);
  const series: { readonly kind: string | null; readonly actions: Action[] }[] = [];
  for (const action of own.ownActions) {
    const { event } = action;
    const isRequest = event.type === 'call' && event.request.type === 'call';
    // Each partition needs a clause of its own, which names its sides.
    const isFault = isFaultOrRepair(event) && event.type !== 'partition';
    const kind = isRequest ? 'requests' : isFault && !describeMoment(action) ? 'faults' : null;
    if (kind === null || series.at(-1)?.kind !== kind) series.push({ kind, actions: [] });
    series.at(-1)?.actions.push(action);
  }
  return series.flatMap(({ kind, actions }): readonly Clause[] => {
    if (kind === 'faults') return groupFaults(actions).map((fault) => toFaultClause(fault, own));
    const requests = `${actions.length} further requests`;
    if (actions.length > MAX_NAMED_REQUESTS)
      return [[`${requests} are sent`, `${requests} are not sent`]];
    return actions.map((action) =>
      extendClause(describeAction(action, own), describeMoment(action)),
    );
  });
}

/**
 * Returns a function that gives the words which tell an action from a like one in the other run,
 * such as " again" or " before it sends its accept". They are empty if there is no like action.
 */
function createMomentDescriber(own: DifferingRun, other: DifferingRun): (action: Action) => string {
  // "S1 does not crash" would be false in a run in which S1 crashes and loses its disk.
  const getGist = (action: Action, run: PlayedRun): string =>
    describeAction(action, run)[0].replace(/ (and loses its|with an empty) disk$/, '');
  const [owns, others] = mapPair([own, other], (run) =>
    group(run.actions, (action) => getGist(action, run)),
  );
  const unshared = new Set(other.ownActions);
  return (action) => {
    const { event, eventIndex } = action;
    const [gist, [text]] = [getGist(action, own), describeAction(action, own)];
    const like = (others.get(gist) ?? []).filter(
      (one) => !unshared.has(one) || describeAction(one, other)[0] === text,
    );
    if (hasTrait(event, 'scheduled')) return isAlsoDelivered(action, other) ? ' first' : '';
    if (like.length === 0) return '';
    const [twin, secondTwin] = like.filter((one) => unshared.has(one));
    if (!twin && owns.get(gist)?.[0] !== action) return ' again';
    const order = twin && !secondTwin && describeOrder([own, other], [action, twin]);
    if (order) return order;
    if (like.every((one) => formatTime(one.event.at) !== formatTime(event.at)))
      return ` at ${formatTime(event.at)}`;
    const call = event.type === 'call' && event.request.type === 'call' && event.request.call;
    return `${call ? ` to ${formatServers(call.servers)}` : ''} at ${formatTime(event.at)}, as event ${eventIndex}`;
  };
}

/**
 * For a fault that hits one server at different moments, says whether the first of the two comes
 * before or after a message that the server has sent by the later moment only. Returns null if
 * there is no such message.
 */
function describeOrder(runs: Pair<PlayedRun>, faults: Pair<Action>): string | null {
  const [{ event, eventIndex }, twin] = faults;
  if (!hasTrait(event, 'server')) return null;
  const [own, other] = mapPair(faults, (fault, _, side) =>
    runs[side].end.trace.messages.filter(
      ({ from, sentEventIndex, message }) =>
        from === event.node && sentEventIndex < fault.eventIndex && !isHeartbeat(message),
    ),
  );
  const isLater = (event.at - twin.event.at || eventIndex - twin.eventIndex) > 0;
  const [late, early] = isLater ? [own, other] : [other, own];
  const identify = ({ message }: TracedMessage): string =>
    `${getMessageNoun(message)} ${getMessageSlot(message)}`;
  const known = new Set(early.map(identify));
  const { message } = late.find((one) => !known.has(identify(one))) ?? {};
  if (!message) return null;
  const noun = getMessageNoun(message);
  const { position } = getProtocolLabels(runs[0].end.snapshot.protocol);
  const slot = getMessageSlot(message);
  const isRepeated = early.some((one) => getMessageNoun(one.message) === noun);
  if (isRepeated && slot === null) return null;
  const sends = inWordsOf(runs[0], `it sends its ${noun}`);
  return ` ${isLater ? 'after' : 'before'} ${sends}${isRepeated ? ` for ${position} ${slot}` : ''}`;
}
