// Captions about a message that arrived more than once, each with a check of what must be true of
// the run.

import { group } from 'd3-array';
import { formatAddress } from '#simulator/address';

const RECEIPT = 'NODE received NODE’s (.+?) (twice|\\d+ times)';

/**
 * Finds the messages that fit a caption's words: the receiver, the sender, the message's name and
 * how many times it arrived. Returns the received copies of each.
 */
function listArrivals(run, receiver, sender, noun, times) {
  const arrived = run.messages.filter(
    ({ from, to, fate, endEventIndex, name, category }) =>
      formatAddress(to) === receiver &&
      formatAddress(from) === sender &&
      fate === 'received' &&
      endEventIndex <= run.steps.length &&
      (noun === 'vote' ? category === 'accepted' : noun.includes(name)),
  );
  const count = times === 'twice' ? 2 : Number.parseInt(times, 10);
  return [...group(arrived, ({ message }) => message).values()].filter(
    (copies) => copies.length === count,
  );
}

const wasReceived = (...words) => listArrivals(...words).length > 0;

const isCopyAnswered =
  (categories) =>
  (run, ...words) =>
    listArrivals(run, ...words)
      .flat()
      .filter(({ uncounted }) => uncounted)
      .some((copy) =>
        run.messages.some(
          (reply) =>
            reply.sentEventIndex === copy.endEventIndex && categories.includes(reply.category),
        ),
      );

const hasBroken = (run, property) => run.violations.some((one) => one.property === property);

export const COPY_CLAIMS = {
  [RECEIPT]: wasReceived,
  [`${RECEIPT}, but it counts only once`]: (run, ...words) =>
    wasReceived(run, ...words) && !run.world.broken?.includes('count-replies'),
  [`${RECEIPT}, but VALUE was applied only once`]: (run, ...words) =>
    wasReceived(run, ...words) && !hasBroken(run, 'KV-at-most-once'),
  [`${RECEIPT}, and rejected the copy`]: isCopyAnswered(['reject']),
  [`${RECEIPT}, and answered the copy too`]: isCopyAnswered(['promise', 'accepted']),
};
