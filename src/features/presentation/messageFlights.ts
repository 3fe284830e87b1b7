import type { ClusterMessage, ClusterOutcome } from '../../cluster/world';
import type { Box, Point, Size } from '../../lib/geometry';
import type { Snapshot } from '../../scenario/run';
import { isHeartbeat } from '../../session/selectors/messageLabels';
import { getPresentationMessageView } from '../../session/selectors/presentationViews';
import { formatValueLabel } from '../../session/selectors/valueBadges';
import { CLERK_ADDRESS_BASE } from '../../sim/address';
import type { Envelope } from '../../sim/world';
import { findServer } from '../../sim/world';
import { getBoxEdgePoint, type PresentationScene, placeRestingMessages } from './sceneLayout';

/** A lost message stays where it was, crossed out, until the next event. */
export type FlightPhase = 'sent' | 'resting' | 'ending' | 'lost';

/** The latest event, with the snapshots before and after it. */
export interface EventTransition {
  readonly before: Snapshot | null;
  readonly snapshot: Snapshot;
  readonly outcome: ClusterOutcome | null;
  /** The event's animation is still playing. */
  readonly isMoving: boolean;
}

/** A message during one event, with the points between which it moves. */
export interface PresentationFlight {
  readonly envelope: Envelope<ClusterMessage>;
  readonly phase: FlightPhase;
  readonly from: Point;
  readonly to: Point;
  readonly restBefore: Point;
  readonly rest: Point;
  readonly label: Size;
}

/**
 * The messages visible during and after an event.
 * @param highlighted the messages that the slide highlights; if not all fit, only these are shown
 */
export function getPresentationFlights(
  scene: PresentationScene,
  { before, snapshot, outcome, isMoving }: EventTransition,
  highlighted?: ReadonlySet<number>,
): readonly PresentationFlight[] {
  const isRelevant = ({ id, message }: Envelope<ClusterMessage>) =>
    highlighted?.has(id) || !isHeartbeat(message);
  const isShown: typeof isRelevant =
    highlighted && isCrowded(scene, envelopesOf(snapshot).filter(isRelevant))
      ? ({ id }) => highlighted.has(id)
      : isRelevant;
  const current = envelopesOf(snapshot).filter(isShown);
  const earlier = before ? envelopesOf(before).filter(isShown) : [];
  const restsBefore = getRestingPositions(scene, earlier);
  const { wire: ended, how } = outcome?.ended ?? {};
  const isEndedVisible = ended && restsBefore.has(ended.id) && (how !== 'received' || isMoving);
  const all = isEndedVisible ? [...current, ended] : current;
  const rests = getRestingPositions(scene, how === 'received' ? current : all);
  return all.map((envelope) => {
    const [from, to] = [boxOf(scene, envelope.from), boxOf(scene, envelope.to)];
    const rest = rests.get(envelope.id) ?? restsBefore.get(envelope.id) ?? from;
    const restBefore = restsBefore.get(envelope.id) ?? rest;
    const isOld = restsBefore.has(envelope.id);
    const part =
      envelope !== ended ? (isOld ? 'resting' : 'sent') : how === 'received' ? 'ending' : 'lost';
    const ends = { from: getBoxEdgePoint(from, rest), to: getBoxEdgePoint(to, rest) };
    return {
      envelope,
      phase: part,
      ...ends,
      rest,
      restBefore,
      label: estimateLabelSize(envelope.message, scene),
    };
  });
}

const isCrowded = (scene: PresentationScene, envelopes: readonly Envelope<ClusterMessage>[]) =>
  [...getRestingPositions(scene, envelopes).values()].some(({ overlaps }) => overlaps);

/** Omits messages to crashed servers, which are as good as lost. */
const envelopesOf = ({ world }: Snapshot) =>
  [...world.wires, ...world.held]
    .filter(({ to }) => findServer(world, to)?.status !== 'crashed')
    .sort((a, b) => a.id - b.id);

function getRestingPositions(
  scene: PresentationScene,
  envelopes: readonly Envelope<ClusterMessage>[],
) {
  const messages = envelopes.map(({ id, from, to, message }) => ({
    id,
    from: boxOf(scene, from),
    to: boxOf(scene, to),
    label: estimateLabelSize(message, scene),
  }));
  const servers = scene.servers.map((position) => ({ ...position, ...scene.card }));
  const clerks = scene.clerks.map((position) => ({ ...position, ...scene.clerk }));
  return placeRestingMessages(messages, [...servers, ...clerks], scene.size);
}

function boxOf({ servers, card, clerks, clerk }: PresentationScene, address: number): Box {
  const isClerk = address > CLERK_ADDRESS_BASE;
  const position = isClerk ? clerks[address - CLERK_ADDRESS_BASE - 1] : servers[address - 1];
  return { ...(position ?? { x: 0, y: 0 }), ...(isClerk ? clerk : card) };
}

const CHAR_WIDTH = 9.6;

function estimateLabelSize(message: ClusterMessage, { isNarrow }: PresentationScene): Size {
  const { label, ballot, carries } = getPresentationMessageView(message);
  const badgeWidths = carries.map(
    ({ value }) => Math.min(10, formatValueLabel(value).length) * CHAR_WIDTH + 26,
  );
  const isList = carries.length > 1;
  if (isNarrow && !isList)
    return { width: Math.max(86, badgeWidths[0] ?? 0), height: badgeWidths.length > 0 ? 82 : 56 };
  const first = 50 + label.length * CHAR_WIDTH + (isList ? 0 : (badgeWidths[0] ?? 0));
  const list = isList ? badgeWidths.reduce((sum, one) => sum + one + 20, 16) : 0;
  const below = (ballot.length + (carries.length === 1 ? 9 : 0)) * CHAR_WIDTH + 12;
  return { width: Math.max(96, first, list, below), height: isList ? 92 : 62 };
}
