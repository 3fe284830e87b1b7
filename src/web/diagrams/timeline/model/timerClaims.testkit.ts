/*
 * Checks each sentence about a timer against the run's events, its settings and the timer bars that
 * the timeline draws. It uses none of the product's own diagnoses of timeouts.
 */

import { expect } from 'vitest';
import { getMessageBallot, getMessageCategory } from '#protocols/registry/messages';
import { isLeading } from '#protocols/registry/serverQueries';
import { formatBallot } from '#protocols/shared/ballot';
import { parseAddress } from '#simulator/address';

const PARTS = {
  NODES: '([SC]\\d(?:(?:, | and )[SC]\\d)*)',
  NODE: '([SC]\\d)',
  RANGE: '([\\d.]+(?: to [\\d.]+)?) ms',
  MS: '([\\d.]+) ms',
};

const toNodes = (names: string) => names.match(/[SC]\d/g).map(parseAddress);
const isAbout = (shown, ms: number): boolean => Math.abs(Number(shown) - ms) <= 0.5;
const toRange = (text: string): number[] => [0, -1].map((at) => Number(text.split(' to ').at(at)));
const getLength = ({ from, to }): number => to - from;

/**
 * Returns a node's timer bars in the timeline that have a label and are within the visible time
 * range.
 */
const listBars = ({ clock }, node: number) =>
  clock.bars.filter(
    ({ lane, labels, from, to }) =>
      lane === node && labels[0] && to > clock.range[0] && from < clock.range[1],
  );

/**
 * Returns a node's latest visible timer bar that has expired, optionally only one that is about
 * `ms` milliseconds long.
 */
const findExpired = (run, node: number, ms?) =>
  listBars(run, node)
    .filter((bar) => bar.status === 'expired' && (ms === undefined || isAbout(ms, getLength(bar))))
    .toSorted((a, b) => a.step - b.step)
    .at(-1);

const listSent = (run, { step }) =>
  run.trace.messages.filter(({ sentEventIndex }) => sentEventIndex === step);

const sends = (run, bar, category: string): boolean =>
  listSent(run, bar).some(({ message }) => getMessageCategory(message) === category);

const listReceived = (run, bar) =>
  run.trace.messages.filter(
    ({ to, fate, endedAt }) =>
      to === bar.lane &&
      fate === 'received' &&
      endedAt > bar.from * 1000 + 1 &&
      endedAt < bar.to * 1000 - 1,
  );

/**
 * Creates the check for a clause which says that some nodes timed out. Each node must have an
 * expired timer bar of the stated length, and that bar must satisfy `holds`.
 */
const eachExpired =
  (holds) =>
  (run, names: string, ms, ...rest) =>
    toNodes(names).every((node) => {
      run.subject = findExpired(run, node, ms);
      return run.subject !== undefined && holds(run, run.subject, ...rest);
    });

const does = (run, bar, action: string): boolean =>
  listSent(run, bar).length > 0 && sends(run, bar, 'prepare') === action.includes('election');

const leads = (run, node: number): boolean => {
  const { state, status } = run.world.nodes[node - 1];
  return status === 'up' && isLeading(state);
};

function getLimit({ world, protocol }, name: string): number[] {
  const [least, most] = world.weather.delay;
  if (name.includes('heartbeats')) {
    const { heartbeat } = world.timerMs;
    return [Math.max(0, heartbeat - (most - least)), heartbeat + most - least];
  }
  const requestTrips = world.nodes.length === 1 ? 1 : protocol === 'basic' ? 3 : 2;
  const trips = name.includes('request') ? requestTrips : 1;
  return [2 * trips * least, 2 * trips * most];
}

/**
 * Whether a caption gives the right range for a duration, such as a round trip. The caption must
 * call the duration "usual" if and only if some server is slow.
 */
const isLimit = (run, name: string, range: string): boolean =>
  name.includes('usual') === run.world.nodes.some(({ isSlow }) => isSlow) &&
  String(getLimit(run, name)) === String(toRange(range));

/**
 * Whether a caption correctly compares a timeout with a duration, such as a round trip. The
 * timeline must draw a ruler of that duration, and the timer bar that the caption is about must be
 * shorter.
 */
const exceedsSubject = (run, name: string, range: string): boolean =>
  isLimit(run, name, range) &&
  getLength(run.subject) < toRange(range)[1] &&
  !!run.clock.ruler &&
  isAbout(toRange(range)[1], getLength(run.clock.ruler)) &&
  run.clock.ruler.to > run.clock.range[0];

/**
 * Returns the least and the greatest length, in ms, that the named timeout can have under the run's
 * settings.
 */
function getSpan({ world: { timerMs: ms }, protocol }, name: string): number[] {
  if (name === 'election') return [ms.election, ms.electionMax];
  if (name !== 'retry') return [ms.clerkRetry, ms.clerkRetry];
  return [ms.retry, protocol === 'basic' ? (ms.retryMax * ms.retryCap) / ms.retry : ms.retry];
}

function comparesSettings(run, timeout, range, verb, limit, limitRange): boolean {
  const [[min, max], [least, most]] = [getSpan(run, timeout), getLimit(run, limit)];
  // A follower of Multi-Paxos waits for heartbeats, and for no round trip.
  const isAwaited =
    timeout !== 'election' || limit.includes('heartbeats') === (run.protocol === 'multi');
  return (
    toRange(range).every((ms, index) => isAbout(ms, [min, max][index])) &&
    isLimit(run, limit, limitRange) &&
    isAwaited &&
    (verb === 'is' ? max < least : min < most && max >= least)
  );
}

const waits = (run, name: string, ms): boolean =>
  toNodes(name).every((node) => listBars(run, node).some((bar) => isAbout(ms, getLength(bar))));

const SETTINGS = 'the (\\S+) timeout \\(RANGE\\) (is|can be) shorter than ([a-z ]+) \\(RANGE\\)';

/**
 * The check for each clause about timers, keyed by the clause's pattern. A clause that makes a
 * comparison refers to the timer bar of the clause before it.
 */
const CLAIMS = {
  'NODES (?:heard nothing|had no pong) from (?:S\\d|a leader) for MS, and (.+)': (
    run,
    names,
    ms,
    action,
  ) => {
    const [, silence, leader] = /(nothing|no pong) from (S\d|a leader)/.exec(run.clause);
    const breaksSilence = ({ from, message }): boolean =>
      from === parseAddress(leader) && (silence === 'nothing' || message.kind === 'pong');
    return eachExpired(
      (_, bar) => does(run, bar, action) && !listReceived(run, bar).some(breaksSilence),
    )(run, names, ms);
  },
  'NODES timed out after MS, and ((?:start|ask).+)': eachExpired(does),
  'NODES backed off for MS, and (.+)': eachExpired(does),
  'NODES (?:has|have) no reply after MS, and asks? again': eachExpired((run, bar) =>
    sends(run, bar, 'request'),
  ),
  'NODES waited MS, and asks? again': eachExpired((run, bar) => listSent(run, bar).length > 0),
  'NODES had no majority after MS, and (?:tries ballot (\\S+)|try higher ballots)': eachExpired(
    (run, bar, ballot) =>
      sends(run, bar, 'prepare') &&
      (!ballot || formatBallot(getMessageBallot(listSent(run, bar)[0].message)) === ballot),
  ),
  'NODES timed out (?:together, )?after MS': eachExpired(() => true),
  'NODES timed out almost together': (run, names) =>
    toNodes(names).every((node) => findExpired(run, node)),
  'its last timeout was MS': (run, ms) =>
    isAbout(ms, getLength(listBars(run, run.subject.lane).at(-1))),
  'NODE drew a longer timeout, MS': (run, name, ms) =>
    waits(run, name, ms) && Number(ms) > getLength(run.subject) - 0.5,
  'NODE drew MS, but began to wait later': (run, name, ms) =>
    listBars(run, parseAddress(name)).some(
      (bar) => isAbout(ms, getLength(bar)) && bar.from > run.subject.from,
    ),
  '(a (?:usual )?(?:round trip|request)) takes RANGE': exceedsSubject,
  '.*the request took (?:MS instead of )?the usual MS': (run, ms, usual) =>
    !!run.clock.ruler &&
    (!run.clock.ruler.label.startsWith('the request') ||
      isAbout(ms ?? usual, getLength(run.clock.ruler))),
  'NODE stays leader: .+': (run, name) => leads(run, parseAddress(name)),
  'NODE’s heartbeats are RANGE apart': (run, name, range) =>
    leads(run, parseAddress(name)) && exceedsSubject(run, 'heartbeats', range),
  'NODES (?:each )?waits? MS(?: for the leader)?': waits,
  [`from now on, ${SETTINGS}`]: comparesSettings,
  [`(?:no ballot can ever finish|one election follows another): ${SETTINGS}`]: (run, ...parts) => {
    const last = run.clock?.bars
      .filter(({ status, labels }) => status === 'expired' && labels[0])
      .toSorted((a, b) => a.step - b.step)
      .at(-1);
    const [, range, verb] = parts;
    return (
      verb === 'is' &&
      comparesSettings(run, ...parts) &&
      last !== undefined &&
      getLength(last) <= toRange(range)[1] + 0.5
    );
  },
  '(?:from now on, )?the leader sends a heartbeat every MS': (run, ms) =>
    isAbout(ms, run.world.timerMs.heartbeat),
  '(?:from now on, )?a server waits (?:exactly )?RANGE for the leader': (run, range) =>
    toRange(range).every((ms, index) => isAbout(ms, getSpan(run, 'election')[index])),
  '(?:from now on, )?a server retries after (?:exactly )?RANGE( at first| without backoff)?': (
    { world: { timerMs: ms } },
    range,
    backoff,
  ) =>
    toRange(range)[0] === ms.retry &&
    (!backoff || (backoff === ' at first') === ms.retryCap > ms.retry),
  '(?:from now on, )?a client retries after MS': (run, ms) =>
    isAbout(ms, run.world.timerMs.clerkRetry),
};

const PATTERNS = Object.entries(CLAIMS).map(([pattern, holds]) => {
  const source = pattern.replace(/NODES|NODE|RANGE|MS/g, (part) => PARTS[part]);
  return { pattern, regExp: new RegExp(`^${source}$`, 'i'), holds };
});

/**
 * Splits a caption into clauses: at the end of each sentence, and at an "and" that begins a clause
 * with its own subject.
 */
const CLAUSE_BREAK =
  /\. |, and (?=[SC]\d(?: drew| waits|’s heart)|its last|a (?:usual|round|request|server|client)|the highe)/;

/**
 * Checks what a caption says about timers, and returns the patterns that its clauses matched.
 * @param clock the timeline's time range and timer bars, if it is drawn to scale
 */
export function checkTimerCaption(
  caption: string,
  { snapshot, trace, eventIndex },
  clock,
): string[] {
  const text = caption.replaceAll('\u00a0', ' ').replace(/\.$/, '');
  const run = { ...snapshot, trace, clock, clause: '' };
  const drawn = JSON.stringify(clock?.bars.filter(({ labels }) => labels[0]));
  const clauses = clock || /from now on|shorter than/i.test(text) ? text.split(CLAUSE_BREAK) : [];
  const winner = clock && /.*(S\d) (?:took over|has taken over|is now the leader)/.exec(text)?.[1];
  if (winner) {
    const since = trace.actions.findLast((step) => step <= eventIndex);
    const requestedAt = trace.requests.findLast((one) => one.eventIndex <= eventIndex)?.eventIndex;
    // The timeline of a request goes back far enough to include a wait for the leader, but no other
    // timer.
    const hasTimedOut = trace.waits.some(
      ({ node, kind, ending, endEventIndex }) =>
        node === parseAddress(winner) &&
        ending === 'expired' &&
        endEventIndex > since &&
        (kind === 'check' || endEventIndex > (requestedAt ?? 0)) &&
        endEventIndex <= eventIndex,
    );
    const hasBar = findExpired(run, parseAddress(winner)) !== undefined;
    expect(hasBar || !hasTimedOut, `the winner’s bar in "${text}": ${drawn}`).toBe(true);
  }
  return clauses
    .filter((clause) => /\d ms|timed out (?:almost )?together/.test(clause))
    .map((clause) => {
      const claim = PATTERNS.find(({ regExp }) => regExp.test(clause));
      expect(claim, `a claim for "${clause}"`).toBeDefined();
      run.clause = clause;
      const parts = claim.regExp.exec(clause).slice(1);
      expect(claim.holds(run, ...parts), `"${clause}" in "${text}": ${drawn}`).toBe(true);
      return claim.pattern;
    });
}
