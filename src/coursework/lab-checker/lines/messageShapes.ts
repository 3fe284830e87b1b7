import { findLineKind } from '../lineKinds.ts';

// Distinguishes debug output from Paxos messages, among the lines that were not understood.

/**
 * Whether the text contains one of the keys "kind", "ballot" or "peer" of the JSON trace format, in
 * any style of quotes.
 */
export const hasEventKey = (text: string): boolean => /["'“](kind|ballot|peer)["'”]/i.test(text);

/** Whether the text contains a JSON "kind" key whose value is a known kind of event. */
export const hasEventKind = (text: string): boolean =>
  Boolean(findLineKind(/"kind"\s*:\s*"([^"]+)"/i.exec(text)?.[1]));

export const mentionsDslabsMessage = (text: string): boolean =>
  /Message(Send|Receive)?\(/.test(text);

/**
 * Whether the text looks like a logged message: either in DSLabs' format, or as a struct with an
 * arrow between two peers.
 */
export const hasMessageShape = (text: string): boolean =>
  mentionsDslabsMessage(text) || (/\w (->|<-) /.test(text) && text.includes('{'));

/** Whether the text looks like a sentence about a Paxos event, such as "peer 1 decided x". */
export const describesPaxosEvent = (text: string): boolean =>
  /\b(promise|accepted|accepts|decide|decision|chosen|learn|p[12]b\b)/i.test(text) &&
  /\d/.test(text);

const LOG_LEVEL = /^(debug|log|info|trace|warn(ing)?|error)$/i;

/** Whether a JSON object is meant to be an event, unlike another logger's or tool's output. */
export function isMeantAsEvent(fields: ReadonlyMap<string, unknown>): boolean {
  if (fields.has('kind'))
    return !LOG_LEVEL.test(String(JSON.stringify(fields.get('kind'))).slice(1, -1));
  return fields.has('ballot') || ((fields.has('seq') || fields.has('slot')) && fields.has('value'));
}
