import type { Session } from '#engine/session/session';
import { parseTypedNumber } from '#lib/typedNumber';

const MAX_DELAY_MS = 60_000;

/**
 * Reads delays in milliseconds and rates in percent from a form. Returns an error message, or null
 * on success.
 */
export function submitNetworkConditions(
  session: Session,
  field: (name: string) => string,
): string | null {
  const delay = [
    readNumber(field('least'), MAX_DELAY_MS),
    readNumber(field('most'), MAX_DELAY_MS),
  ] as const;
  const [min, max] = delay;
  if (min === null || max === null) return `A delay is a number from 0 to ${MAX_DELAY_MS} ms.`;
  if (min > max) return 'The minimum delay is above the maximum.';
  const ratios = ['loss', 'replyLoss', 'duplicate'].map((name) => readNumber(field(name), 100));
  if (ratios.some((ratio) => ratio === null)) return 'A rate is a number from 0 to 100 %.';
  const [loss, replyLoss, duplicate] = ratios.map((ratio) => (ratio ?? 0) / 100) as [
    number,
    number,
    number,
  ];
  const networkConditions = { delay: [min, max] as const, loss, replyLoss, duplicate };
  session.actions.perform(
    { type: 'weather', weather: networkConditions },
    'Changed the network conditions.',
  );
  return null;
}

function readNumber(text: string, max: number): number | null {
  const value = parseTypedNumber(text);
  return value >= 0 && value <= max ? value : null;
}
