import { isLeading } from '../../../cluster/serverQueries';
import { formatBallot } from '../../../paxos/ballot';
import { formatValue } from '../../../paxos/ruleText';
import { getLogCell } from '../../queries/logCells';
import { getLogProgress } from '../../queries/logMarkers';
import { CONTEST_CLAIMS, getStatedOrigin } from './contest.testkit';

// What must be true at a stop for each clause of a milestone's caption. `run` is what `observeRun`
// returns, with `sent`: the messages of the milestone's own events.

const has = (entries, value) => entries.some((one) => formatValue(one.value) === value);
const findSent = (run, server, category) =>
  run.sent.find((one) => one.from === Number(server) && one.category === category);
const findAccept = (run, value, slot) =>
  run.sent.find(
    (one) =>
      one.category === 'accept' &&
      has(one.values, value) &&
      (!slot || one.slots[0] === Number(slot)),
  );
function isAdopted(run, value, slot) {
  const accept = findAccept(run, value, slot);
  return accept && getStatedOrigin(run.record, accept.sentEventIndex, accept.slots[0]) !== null;
}
const hadHole = (run, slot, server) =>
  run.parts.some(
    ({ step }) => getLogCell(step.after, Number(server ?? step.outcome.node), Number(slot)).hole,
  );
const getMin = (run, server) => getLogProgress(run.snapshot, Number(server)).firstKept;

const CLAUSES = [
  [/(\S+) is now chosen in \w+ (\d+)/, (run, value, slot) => has(run.slots[slot].chosen, value)],
  [
    /chosen in \w+ (\d+): (S.+) accepted it/,
    (run, slot, names) =>
      String(names.match(/\d/g)) === String(run.slots[slot].chosen[0].acceptors.toSorted()),
  ],
  [
    /^No server knows that yet/,
    (run) => run.slots.some(({ chosen, learned }) => chosen.length > 0 && learned.length === 0),
  ],
  [/(\S+) is decided in \w+ (\d+)/, (run, value, slot) => has(run.slots[slot].learned, value)],
  [
    /^S(\d) catches up/,
    (run, server) =>
      run.trace.marks.some(
        (mark) =>
          mark.kind === 'decide' &&
          mark.server === Number(server) &&
          run.parts.some(({ step }) => step.eventIndex === mark.eventIndex),
      ),
  ],
  [
    /S(\d) .*sends prepare with ballot (\S+)/,
    (run, server, ballot) => formatBallot(findSent(run, server, 'prepare').ballot) === ballot,
  ],
  [/^S(\d) (?:tries again|starts an election)/, (run, server) => findSent(run, server, 'prepare')],
  [
    /proposes (\S+) (?:for the hole )?in \w+ (\d+)/,
    (run, value, slot) => run.slots[slot].proposed.map(formatValue).includes(value),
  ],
  [
    /sends accept for (?:its own value, )?(\S+?)(?:,? in \w+ (\d+))?$/,
    (run, value, slot) => isAdopted(run, value, slot) === false,
  ],
  [/learns that (\S+) was already accepted in \w+ (\d+)/, isAdopted],
  [/must propose (\S+) again(?: in \w+ (\d+))?/, isAdopted],
  [/adopts (\S+) in slot (\d+)/, isAdopted],
  [
    /adopts earlier votes in (\d+) slots/,
    (run, count) =>
      run.slots.filter(({ slot }) =>
        getStatedOrigin(run.record, run.parts[0].step.eventIndex, slot),
      ).length === Number(count),
  ],
  [/fills slot (\d+) with a no-op/, (run, slot) => isAdopted(run, 'no-op', slot) === false],
  [
    /^S(\d) is elected leader/,
    (run, server) =>
      run.parts.some(({ step }) => isLeading(step.after.world.nodes[server - 1].state)),
  ],
  [
    /^S(\d) has promises from a majority, but a higher ballot preempts it/,
    (run, server) =>
      ['lead', 'stepDown'].every((kind) =>
        run.trace.marks.some(
          (mark) =>
            mark.kind === kind &&
            mark.server === Number(server) &&
            mark.eventIndex === run.parts[0].step.eventIndex,
        ),
      ),
  ],
  [/^S(\d) .*replies/, (run, server) => findSent(run, server, 'reply')],
  [/^\w+ (\d+) is a hole/, hadHole],
  [
    /decided in \w+ (\d+), which fills (?:a|its) hole/,
    (run, slot) =>
      run.parts.some(({ step }) => getLogCell(step.before, step.outcome.node, Number(slot)).hole),
  ],
  [
    /decided in \w+ (\d+), after \w+ (\d+)/,
    (run, slot, later) =>
      run.slots[later].learned[0].at <= run.slots[slot].learned.at(-1).at &&
      Number(later) > Number(slot),
  ],
  [
    /^S(\d) rejects accept (\d\S+)(?: in \w+ (\d+))?$/,
    (run, server, ballot, slot) =>
      run.messages.some(
        (one) =>
          one.category === 'accept' &&
          formatBallot(one.ballot) === ballot &&
          (!slot || one.slots[0] === Number(slot)) &&
          run.sent.some(
            ({ from, category, sentEventIndex }) =>
              from === Number(server) &&
              category === 'reject' &&
              sentEventIndex === one.endEventIndex,
          ),
      ),
  ],
  [/^S(\d) has a hole in \w+ (\d+)/, (run, server, slot) => hadHole(run, slot, server)],
  [
    /^S(\d) garbage-collects up to slot (\d+)/,
    (run, server, slot) => getMin(run, server) === Number(slot) + 1,
  ],
  [/^S(\d)’s Min moves to (\d+)/, (run, server, slot) => getMin(run, server) === Number(slot)],
  [
    /^S(\d)’s (\w+) (brings|relays) Done (\d+), so S(\d)’s Min moves to (\d+): it forgets instances? (?:\d+–)?(\d+)/,
    (run, sender, name, verb, done, server, min, last) =>
      hasForgotten(run, server, min, last) &&
      run.parts.some(({ kind, step }) => {
        const { from, to, message } = step.outcome.ended?.wire ?? {};
        const isRoute = kind === 'min' && from === Number(sender) && to === Number(server);
        return (
          isRoute &&
          ['message', message.kind].includes(name) &&
          message[verb === 'relays' ? 'allDone' : 'done'] === Number(done)
        );
      }),
  ],
  [
    /^S(\d) reaches Done (\d+), so its Min moves to (\d+): it forgets instances? (?:\d+–)?(\d+)/,
    (run, server, done, min, last) =>
      hasForgotten(run, server, min, last) && run.facts.done[server - 1] >= Number(done),
  ],
  ...CONTEST_CLAIMS,
];

function hasForgotten(run, server, min, last) {
  const areAllDone = Math.min(...run.facts.done) >= Number(last);
  return areAllDone && getMin(run, server) === Number(min) && Number(last) === min - 1;
}

/** The sentences that are false, or that no claim covers. A rule's own sentence has its claim with that rule. */
export function findFalseMilestoneSentences(caption, { parts }, observed) {
  const events = parts.map(({ step }) => step.eventIndex);
  const run = {
    ...observed,
    parts,
    sent: observed.messages.filter((one) => events.includes(one.sentEventIndex)),
  };
  const ruleText = observed.record.narrationAt(events[0]).headline;
  return caption
    .slice(0, -1)
    .split('. ')
    .filter((sentence) => {
      if (ruleText.includes(sentence)) return false;
      const clauses = CLAUSES.filter(([pattern]) => pattern.test(sentence));
      return (
        clauses.length === 0 ||
        !clauses.every(([pattern, check]) => check(run, ...pattern.exec(sentence).slice(1)))
      );
    });
}
