import { range } from 'd3-array';
import { formatValue } from '../../../paxos/ruleText';
import { getLogCell } from '../../queries/logCells';
import { getLogProgress } from '../../queries/logMarkers';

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
const isDuplicate = (run, slot) =>
  run.slots.some(
    (one) => one.slot < Number(slot) && one.chosen[0]?.value === getDecided(run, slot),
  );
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
const holdsForAll = (check) => (run, first, last) =>
  range(Number(first), Number(last) + 1).every((slot) => check(run, slot));

const EFFECTS = {
  ' again, a duplicate': isDuplicate,
  ', not applied yet': (run, slot) => !isApplied(run, slot),
  ', applied': (run, slot) => isApplied(run, slot) && !isDuplicate(run, slot),
  ', applied once': (run, slot) => isApplied(run, slot) && !isDuplicate(run, slot),
};

const SLOT = '^(?:Instance|Slot) (\\d+): ';
const SLOTS = '^(?:Instance|Slot)s (\\d+) (?:and|to) (\\d+): ';

export const SLOT_CLAIMS = [
  [new RegExp(`${SLOT}a hole$`), isHole],
  [new RegExp(`${SLOTS}holes$`), holdsForAll(isHole)],
  [new RegExp(`${SLOT}a no-op filled the hole$`), isFilled],
  [new RegExp(`${SLOTS}no-ops filled the holes$`), holdsForAll(isFilled)],
  [new RegExp(`${SLOT}a no-op$`), (run, slot) => getDecided(run, slot) === 'no-op'],
  [new RegExp(`${SLOT}unfinished$`), (run, slot) => run.slots[slot].chosen.length === 0],
  [
    new RegExp(`${SLOT}(.+) is chosen, but no server knows$`),
    (run, slot, value) =>
      getDecided(run, slot) === undefined && formatValue(run.slots[slot].chosen[0].value) === value,
  ],
  [
    new RegExp(
      `${SLOT}(.+?)(, not the no-op)?(${Object.keys(EFFECTS).join('|')})?(?:, having lost \\w+ (\\d+))?$`,
    ),
    (run, slot, value, instead, effect, lost) =>
      isDecided(run, slot, value) &&
      (!instead || run.slots[slot].proposed.includes('no-op')) &&
      !(instead && isDuplicate(run, slot)) &&
      (!lost || hasLost(run, lost, getDecided(run, slot))) &&
      (!effect || EFFECTS[effect](run, slot)),
  ],
  [
    /^S(\d) caught up, which filled its hole in \w+ (\d+)$/,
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
