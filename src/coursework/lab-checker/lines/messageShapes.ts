import { findLineKind } from '../lineKinds.ts';

// Tells debug output from Paxos messages, among the lines that were not understood.

/** A key of the JSON format, in any quotes. */
export const hasEventKey = (text: string): boolean => /["'“](kind|ballot|peer)["'”]/i.test(text);

/** An event of the JSON format, or its line with the kind. */
export const hasEventKind = (text: string): boolean =>
  Boolean(findLineKind(/"kind"\s*:\s*"([^"]+)"/i.exec(text)?.[1]));

export const mentionsDslabsMessage = (text: string): boolean =>
  /Message(Send|Receive)?\(/.test(text);

/** A message as DSLabs logs it, or a struct with an arrow between two peers. */
export const hasMessageShape = (text: string): boolean =>
  mentionsDslabsMessage(text) || (/\w (->|<-) /.test(text) && text.includes('{'));

/** A sentence such as "peer 1 decided x". */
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
