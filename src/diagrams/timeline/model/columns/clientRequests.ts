import type { Evidence } from '../../../../narration/facts/evidence';
import { getValueBadge } from '../../../../narration/facts/valueBadges';
import { decodeOperation, encodeOperation } from '../../../../paxos/kv/operation';
import type { ClerkCall } from '../../../../protocol-api/clerkCalls';
import { formatAddress } from '../../../../sim/address';
import type { ClientRequest, Column, ColumnsModel } from '../../types/columns';
import type { Label, LabelPart } from '../../types/marks';
import type { TimelineSource } from '../arrows/timelineSource';

/** The store shows a longer result. */
const MAX_RESULT_LENGTH = 8;

/** An answer stands under the decision of its request. *Instances* has so many that only the cited ones do. */
export function withClients(
  source: TimelineSource,
  model: ColumnsModel,
  evidence: Evidence,
): ColumnsModel {
  const clients = listClientRequests(source, model, evidence);
  const columns = model.columns.map((column) => {
    const isTold = model.namesSlots || clients.some(({ answeredIn }) => answeredIn === column.key);
    const operation = isTold && column.decidedValue && decodeOperation(column.decidedValue);
    if (!operation) return column;
    const call = source.snapshot.facts.calls.findLast(
      ({ clerk, id }) => clerk === operation.clerk && id === operation.id,
    );
    return call && isAnsweredIn(column, call)
      ? { ...column, remark: describeAnswer(call) }
      : column;
  });
  return { ...model, columns, clients };
}

const isAnsweredIn = ({ decidedValue, footer }: Column, call: ClerkCall): boolean =>
  call.returnedAt !== null && !footer && decidedValue === encodeOperation(call);

const hasShortResult = ({ op, result }: ClerkCall): boolean =>
  op === 'get' && result !== null && result.length <= MAX_RESULT_LENGTH;

function describeAnswer(call: ClerkCall): Label {
  const name = formatAddress(call.clerk);
  return hasShortResult(call)
    ? [
        {
          text: `${name} got “${call.result}”`,
          narrowText: `${name}: “${call.result}”`,
          tone: 'strong',
        },
      ]
    : [{ text: `${name} answered`, narrowText: `${name}: ok` }];
}

/** The latest request of each client that the caption cites, or that is still retrying. */
function listClientRequests(
  source: TimelineSource,
  { columns }: ColumnsModel,
  { citations }: Evidence,
): readonly ClientRequest[] {
  const { snapshot, scenario, trace } = source;
  const { clerks } = snapshot.world;
  const cited = citations.flatMap(({ ids }) => ids.flatMap((id) => trace.messages[id - 1] ?? []));
  return clerks.flatMap(({ address }) => {
    const call = snapshot.facts.calls.findLast(({ clerk }) => clerk === address);
    if (!call) return [];
    const { text, styleIndex } = getValueBadge(scenario, encodeOperation(call));
    const isCited = cited.some(({ from, to }) => from === address || to === address);
    const isRetrying = call.returnedAt === null && hasRetried(call);
    if (!isCited && !isRetrying) return [];
    const label: Label = [
      { text: formatAddress(address), tone: 'strong' },
      { kind: 'value', text, styleIndex },
      { ...describeStatus(source, call), tone: isCited ? 'strong' : 'plain' },
    ];
    return { label, isCited, answeredIn: columns.findLast((one) => isAnsweredIn(one, call))?.key };
  });
}

const hasRetried = ({ tries }: ClerkCall): boolean => tries.some(({ at }) => at !== tries[0]?.at);

function describeStatus({ snapshot }: TimelineSource, call: ClerkCall): LabelPart {
  const { result, returnedAt, clerk, id } = call;
  if (returnedAt !== null) {
    return hasShortResult(call)
      ? { text: `answered “${result}”`, narrowText: `“${result}”` }
      : { text: 'answered', narrowText: 'ok' };
  }
  const isReplyInFlight = snapshot.world.wires.some(
    ({ to, message }) => to === clerk && message.kind === 'reply' && message.id === id,
  );
  if (isReplyInFlight) return { text: 'reply in flight', narrowText: 'reply' };
  return { text: hasRetried(call) ? 'retries' : 'waiting' };
}
