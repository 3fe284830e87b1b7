/*
 * Converts between the network settings and the fields of the *Network conditions* form. The fields
 * give delays in milliseconds, and rates in percent.
 */

import { describeAmbiguity, describeWrongUnit, parseDecimalNumber } from '#lib/typedNumber';
import type { NetworkSettings } from '#protocols/api/settings';
import { microsToMs, msToMicros } from '#simulator/time';

const MAX_DELAY_MS = 60_000;

export const NETWORK_FIELDS = ['least', 'most', 'loss', 'replyLoss', 'duplicate'] as const;
export type NetworkField = (typeof NETWORK_FIELDS)[number];

/**
 * Rounds away floating-point error. For example, 0.07 × 100 would otherwise be shown as
 * 7.000000000000001.
 */
const trimNoise = (number: number): number => Number(number.toPrecision(12));

export function toNetworkFields(network: NetworkSettings): Readonly<Record<NetworkField, number>> {
  return {
    least: network.delay[0],
    most: network.delay[1],
    loss: trimNoise(network.loss * 100),
    replyLoss: trimNoise(network.replyLoss * 100),
    duplicate: trimNoise(network.duplicate * 100),
  };
}

/**
 * Reads the *Network conditions* form. Returns the `current` settings with the user's changes
 * applied, or an error message if a changed field is invalid.
 */
export function readNetworkFields(
  data: FormData,
  current: NetworkSettings,
): NetworkSettings | string {
  const shown = toNetworkFields(current);
  const { delay, ...rates } = current;
  const values = { least: delay[0], most: delay[1], ...rates };
  for (const field of NETWORK_FIELDS) {
    const text = String(data.get(field));
    const isDelay = field === 'least' || field === 'most';
    const unit = isDelay ? 'ms' : '%';
    const number = parseDecimalNumber(text, unit);
    // The text that the form itself shows, such as 1.125, is not ambiguous.
    if (number === shown[field] || text === String(shown[field])) continue;
    const error =
      describeAmbiguity(text, unit) ??
      describeWrongUnit(text, unit) ??
      (isDelay ? findDelayError : findRateError)(number);
    if (error !== null) return error;
    values[field] = isDelay ? number : trimNoise(number / 100);
  }
  const { least, most, ...newRates } = values;
  if (least > most) return 'The minimum delay is above the maximum.';
  return { delay: [least, most], ...newRates };
}

function findDelayError(ms: number): string | null {
  if (!(ms <= MAX_DELAY_MS)) return `A delay is a number from 0 to ${MAX_DELAY_MS} ms.`;
  return microsToMs(msToMicros(ms)) === ms ? null : 'A delay has at most three decimals.';
}

const findRateError = (percent: number): string | null =>
  percent <= 100 ? null : 'A rate is a number from 0 to 100 %.';
