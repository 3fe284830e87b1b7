import { changedKeys } from '#lib/intMap';
import { isReplyMessage } from '#protocols/registry/messages';
import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot } from '#protocols/shared/ballot';
import { formatAddress } from '#simulator/address';
import type { DeliveryResult, LossReason } from '#simulator/events';
import { hasTrait } from '#simulator/eventTraits';
import { getSlotFacts } from '../safety/recordFacts.ts';
import { createBoundedBuffer, type ExportResult } from './boundedBuffer.ts';
import { formatEntryLabel, formatMessageLabel, formatStepTitle } from './labels.ts';
import { iterateSteps, type RecordedRun, type StepWithBefore } from './recordedRun.ts';
import { toSingleLine } from './truncate.ts';

/**
 * The size limit of a Mermaid export. It equals Mermaid's default `maxTextSize`, above which
 * Mermaid refuses to draw a diagram.
 */
export const MAX_MERMAID_BYTES = 50_000;

const TRUNCATION_NOTE_BYTES = 100;

/**
 * Exports a run as a Mermaid sequence diagram. Arrows show delivered and dropped messages. Notes
 * show external actions and values being chosen or decided.
 */
export function writeMermaid(run: RecordedRun, maxBytes: number = MAX_MERMAID_BYTES): ExportResult {
  const buffer = createBoundedBuffer(maxBytes - TRUNCATION_NOTE_BYTES);
  const of = run.steps.length;
  const { nodes, clerks } = run.initial.world;
  const names = [...nodes, ...clerks].map(({ address }) => formatAddress(address));
  const whole = names.length > 1 ? `${names[0]},${names.at(-1)}` : String(names[0]);
  const participants = names.map((name) => `  participant ${name}\n`).join('');
  let writtenCount = 0;
  if (!buffer.add(`sequenceDiagram\n${participants}`)) return { text: '', told: writtenCount, of };
  for (const step of iterateSteps(run)) {
    const lines = linesOf(step, whole).map((line) => `  ${line}\n`);
    if (!buffer.add(lines.join(''))) break;
    writtenCount++;
  }
  const rest =
    writtenCount < of
      ? `  %% ${of - writtenCount} more events do not fit into ${maxBytes} bytes\n`
      : '';
  return { text: buffer.text() + rest, told: writtenCount, of };
}

function linesOf(step: StepWithBefore, whole: string): string[] {
  return [...noteOf(step, whole), ...arrowsOf(step), ...factsIn(step, whole)];
}

/**
 * Returns the Mermaid note for a step that is a call, a fault or a manual action. Deliveries, drops
 * and timers get no note, because the arrows already show their effect.
 */
function noteOf(step: StepWithBefore, whole: string): string[] {
  const { event } = step;
  if (hasTrait(event, 'scheduled') || event.type === 'wait' || event.type === 'drop') return [];
  return [note('node' in event ? formatAddress(event.node) : whole, formatStepTitle(step))];
}

function arrowsOf({ outcome }: StepWithBefore): string[] {
  const { ended, posted } = outcome;
  const arrived = ended ? [arrow(ended.wire, ended.how)] : [];
  const lost = posted.flatMap(({ wire: envelope, fate }) =>
    fate === 'underWay' ? [] : [arrow(envelope, fate)],
  );
  return [...arrived, ...lost];
}

const LOSS_REASONS: Readonly<Record<Exclude<DeliveryResult | LossReason, 'received'>, string>> = {
  lost: 'lost',
  cut: 'the link is cut',
  deaf: 'not heard',
  dropped: 'dropped',
  crashed: 'the receiver is down',
};

type Envelope = StepWithBefore['outcome']['posted'][number]['wire'];

function arrow({ from, to, message }: Envelope, how: DeliveryResult | LossReason): string {
  const line = isReplyMessage(message) ? '--' : '-';
  const why = how === 'received' ? '' : ` (${LOSS_REASONS[how]})`;
  const head = how === 'received' ? '>>' : 'x';
  return `${formatAddress(from)}${line}${head}${formatAddress(to)}: ${escaped(formatMessageLabel(message) + why)}`;
}

/** Returns the Mermaid notes for the values that were chosen or decided in this step. */
function factsIn({ before, after }: StepWithBefore, whole: string): string[] {
  const place = getProtocol(after.protocol).slotName;
  return changedKeys(before.facts.instances, after.facts.instances).flatMap((position) => {
    const [was, is] = [getSlotFacts(before.facts, position), getSlotFacts(after.facts, position)];
    const chosen = is.chosen.slice(was.chosen.length).map(({ ballot, value }) => {
      const what = formatEntryLabel(value);
      return note(whole, `chosen in ${place} ${position}: ${what}, at ${formatBallot(ballot)}`);
    });
    const learned = is.learned.slice(was.learned.length).map(({ server, value }) => {
      return note(
        formatAddress(server),
        `decided in ${place} ${position}: ${formatEntryLabel(value)}`,
      );
    });
    return [...chosen, ...learned];
  });
}

function note(over: string, text: string): string {
  return `Note over ${over}: ${escaped(text)}`;
}

/**
 * Escapes text for a Mermaid diagram. Everything but letters, digits and plain punctuation becomes
 * a numeric entity, so that the text cannot end a line or start a comment, a directive or markup. A
 * colon without a following space is escaped too, because Mermaid could read it as a style.
 */
function escaped(text: string): string {
  return toSingleLine(text).replace(UNSAFE, (sign) => `#${sign.codePointAt(0)};`);
}

const UNSAFE = /:(?! )|[^\p{L}\p{N} :.,()'+\-/!?…–’]/gu;
