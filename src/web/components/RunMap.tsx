import { type CSSProperties, type ReactElement, useMemo } from 'react';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import { useElementSize } from '../design-system/useElementSize.ts';
import { describeSegment, type MapLabel, placeMapLabels } from '../diagrams/map/model/mapLabels.ts';
import {
  type Extent,
  findCurrentRequest,
  findSegment,
  listOutages,
  listSegments,
} from '../diagrams/map/model/segments.ts';
import { usePageSession, useSession } from '../hooks/useSession.ts';
import { useProtocolTerms } from '../hooks/useVocabulary.ts';
import '../design-system/badges.css';
import '../design-system/clickLabel.css';

interface RunMapProps {
  readonly length: number;
  /**
   * The index of the event at the slider's thumb. `pointed` is the index of the event under the
   * pointer, if any.
   */
  readonly current: number;
  readonly pointed: number | null;
  onPoint(eventIndex: number | null): void;
}

/**
 * Draws the run's requests, faults and outages along the track of the position slider. Clicking a
 * label jumps to that point in the run.
 */
export function RunMap({ length, current, pointed, onPoint }: RunMapProps): ReactElement {
  const { visits, record: records } = usePageSession();
  const [ref, size] = useElementSize<HTMLSpanElement>();
  const { position } = useProtocolTerms();
  const scenario = useSession((state) => state.scenario);
  const trace = useSession((state) => state.trace);
  // The track's width in em. The element is twice as high as its font size.
  const width = size.height > 0 ? (2 * size.width) / size.height : 0;
  const source = useMemo(() => ({ trace, records, length }), [trace, records, length]);
  const { segments, outages, labels } = useMemo(
    () => ({
      segments: listSegments(source, width),
      outages: listOutages(source),
      labels: placeMapLabels(source, width),
    }),
    [source, width],
  );
  const currentSegment = findSegment(source, current);
  const currentRequest = currentSegment && findCurrentRequest(source, currentSegment, current);
  const look =
    currentRequest && (getValueBadge(scenario, currentRequest.value).styleIndex ?? 'none');
  const pointedSegment = pointed === null ? null : findSegment(source, pointed);

  const toShare = (events: number): string => `${((100 * events) / length).toFixed(2)}%`;
  const place = ({ from, to }: Extent): CSSProperties => ({
    left: toShare(from),
    width: toShare(to - from),
  });
  function goTo({ request, eventIndex }: MapLabel): void {
    if (request) visits.goToRequest(request);
    else visits.goToEvent(eventIndex);
  }
  return (
    <span ref={ref} className="run-marks" translate="no">
      {currentSegment && (
        <i
          className="run-current"
          data-look={look}
          style={place({ ...currentSegment, to: current })}
        />
      )}
      {segments.map((segment) => (
        <i key={segment.from} className="run-segment" style={place(segment)} />
      ))}
      {outages.map((outage) => (
        <i key={outage.from} className="run-outage" style={place(outage)} />
      ))}
      {labels.map((label) => (
        <button
          key={label.eventIndex}
          type="button"
          aria-label={nameWithText(label)}
          aria-current={label.eventIndex === currentRequest?.eventIndex || undefined}
          title={label.request ? undefined : label.name}
          data-kind={label.kind}
          style={{ left: `${label.left.toFixed(2)}em`, width: `${label.width.toFixed(2)}em` }}
          onPointerEnter={() => onPoint(label.request ? label.eventIndex : null)}
          onClick={() => goTo(label)}
        >
          {label.text}
        </button>
      ))}
      {pointedSegment && (
        <span
          className="click-label"
          aria-hidden="true"
          style={{ '--share': toShare(pointed ?? 0) } as CSSProperties}
        >
          {describeSegment(source, pointedSegment, position)}
        </span>
      )}
    </span>
  );
}

/**
 * Returns the accessible name of a label on the slider. The label's visible text is put in front of
 * `name`, unless `name` already contains it.
 */
function nameWithText({ name, text }: { readonly name: string; readonly text: string }): string {
  const words = text.replace(/^[^\p{L}\d]+|…$/gu, '');
  return name.includes(words) ? name : `${words}: ${name}`;
}
