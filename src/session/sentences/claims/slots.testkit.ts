import { range } from 'd3-array';
import { formatValue } from '../../../paxos/ruleText';
import { getProtocol } from '../../../protocols/registry';
import { getLogCell } from '../../snapshot/logCells';
import { getLogProgress } from '../../snapshot/logMarkers';
import { getStatedOrigin } from './contest.testkit';

// What must be true of a run, as `observeRun` sees it, for a sentence about one slot's result.
// These read the history variables and the servers' own explanations, never the slot events.

/** The slots of a list such as "1 to 4 and 6". */
export const listSlots = (names) =>
  [...names.matchAll(/(\d+)(?: to (\d+))?/g)].flatMap(([, first, last = first]) =>
    range(Number(first), Number(last) + 1),
  );

const getDecided = (run, slot) => run.slots[slot].learned[0]?.value;
const isDecided = (run, slot, value) =>
  getDecided(run, slot) !== undefined && formatValue(getDecided(run, slot)) === value;
const isLaterSlotDecided = (run, slot) =>
  run.slots.some((one) => one.slot > Number(slot) && one.learned.length > 0);
const isApplied = (run, slot) =>
  run.world.nodes.some(
    ({ address }) => (getLogProgress(run.snapshot, address).applied ?? -1) >= Number(slot),
  );
/** A server that restarts may apply its log again, but in the same slots. */
function wasAppliedOnce(run, operation) {
  const slots = run.steps
    .flatMap(({ explanations = [] }) => explanations)
    .filter(({ rule, because }) => rule.endsWith('.apply') && because.operation === operation)
    .map(({ because }) => because.seq ?? because.slot);
  return new Set(slots).size === 1;
}
const isHole = (run, slot) => getDecided(run, slot) === undefined && isLaterSlotDecided(run, slot);
const isFilled = (run, slot) => getDecided(run, slot) === 'no-op' && isLaterSlotDecided(run, slot);
const wasProposed = (run, slot, value) =>
  run.slots[slot].proposed.includes(value) ||
  run.messages.some(
    ({ message }) =>
      message.kind === 'propose' && message.slot === Number(slot) && message.value === value,
  );
const hasLost = (run, slot, value) =>
  wasProposed(run, slot, value) && ![undefined, value].includes(getDecided(run, slot));
const holdsForAll = (check) => (run, names) => listSlots(names).every((slot) => check(run, slot));
const listSlotsOf = (run, value) =>
  run.slots.filter(({ chosen }) => chosen.some((one) => formatValue(one.value) === value));

const VALUE = '(?:[Aa] (?=no-op))?((?:get )?\\S+)';
const SLOTS = '(?:[Ii]nstance|[Ss]lot)s? (\\d+(?:(?:, | and | to )\\d+)*)';
const pattern = (source) => new RegExp(`^${source}$`);
const MORE_ENTRIES = '(?:(?:, | and )(?:get |a (?=no-op))?\\S+ in \\w+ \\d+)*';
const listEntries = (list) =>
  list
    .replace(/ was decided| is chosen/, '')
    .split(/, | and /)
    .map((entry) => pattern(`${VALUE} in \\w+ (\\d+)`).exec(entry));

export const SLOT_CLAIMS = [
  [
    pattern(`${SLOTS} (?:is a hole|are holes)`),
    (run, names) =>
      holdsForAll(isHole)(run, names) &&
      // No earlier hole goes unnamed.
      range(getProtocol(run.snapshot.protocol).first, Math.max(...listSlots(names))).every(
        (slot) => !isHole(run, slot) || listSlots(names).includes(slot),
      ),
  ],
  [
    pattern(`(?:A no-op filled the hole|No-ops filled the holes) in ${SLOTS}`),
    holdsForAll(isFilled),
  ],
  [
    pattern(`A no-op filled the hole that ${VALUE} left in \\w+ (\\d+)`),
    (run, value, slot) =>
      isFilled(run, slot) &&
      run.slots[slot].proposed.map(formatValue).includes(value) &&
      listSlotsOf(run, value).length === 0,
  ],
  [
    pattern(`${VALUE} could then be applied in \\w+ (\\d+)`),
    (run, value, slot) =>
      isDecided(run, slot, value) &&
      isApplied(run, slot) &&
      isFilled(run, slot - 1) &&
      run.slots[slot].chosen[0].at < run.slots[slot - 1].chosen[0].at,
  ],
  [
    pattern(`${SLOTS} (?:is|are) still open`),
    holdsForAll((run, slot) => run.slots[slot].chosen.length === 0),
  ],
  [
    pattern(`(${VALUE} is chosen in \\w+ \\d+${MORE_ENTRIES}) although no server knows it`),
    (run, list) =>
      listEntries(list).every(
        ([, value, slot]) =>
          getDecided(run, slot) === undefined &&
          formatValue(run.slots[slot].chosen[0].value) === value,
      ),
  ],
  [
    pattern(`${VALUE} was adopted in \\w+ (\\d+)`),
    (run, value, slot) =>
      isDecided(run, slot, value) &&
      run.steps.some(
        ({ index, node }) =>
          node === run.slots[slot].chosen[0].ballot.server &&
          getStatedOrigin(run.record, index, Number(slot)),
      ),
  ],
  [
    pattern(`(${VALUE} was decided in \\w+ \\d+${MORE_ENTRIES})`),
    (run, list) => listEntries(list).every(([, value, slot]) => isDecided(run, slot, value)),
  ],
  [
    pattern(`${VALUE} was decided( again)? in ${SLOTS}( but applied only once)?`),
    (run, value, again, names, effect) => {
      const slots = listSlots(names);
      const operation = getDecided(run, slots[0]);
      const hasEarlierSlot = run.slots
        .slice(0, slots[0])
        .some(({ chosen }) => chosen[0]?.value === operation);
      return (
        isDecided(run, slots[0], value) &&
        slots.every((slot) => getDecided(run, slot) === operation) &&
        (again ? hasEarlierSlot : slots.length > 1) &&
        (!effect || (isApplied(run, slots.at(-1)) && wasAppliedOnce(run, operation)))
      );
    },
  ],
  [
    pattern(`${VALUE} lost \\w+ (\\d+) but was decided in \\w+ (\\d+)`),
    (run, value, lost, slot) =>
      isDecided(run, slot, value) && hasLost(run, lost, getDecided(run, slot)),
  ],
  [
    /^S(\d) caught up and filled its hole in \w+ (\d+)$/,
    (run, server, slot) =>
      run.steps.some(({ index, node }) => {
        if (node !== Number(server)) return false;
        const [before, after] = [index - 1, index].map((at) =>
          getLogCell(run.record.snapshotAt(at), node, Number(slot)),
        );
        return before.hole && !after.hole;
      }),
  ],
];

export const LOST_SLOT_CLAIM = [
  /^S(\d) cannot catch up: the others have garbage-collected \w+ (\d+)$/,
  ({ snapshot }, server, slot) =>
    snapshot.world.nodes.every(({ address }) => {
      const { firstKept, applied } = getLogProgress(snapshot, address);
      return address === Number(server) ? (applied ?? -1) < Number(slot) : firstKept > Number(slot);
    }),
];
