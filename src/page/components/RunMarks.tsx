import type { ReactElement } from 'react';
import { Fragment, useMemo } from 'react';
import { layoutRunMarks } from '../../diagram-models/timeline/runMarks';
import { getValueBadge } from '../../session/facts/valueBadges';
import { useElementSize } from '../../ui/useElementSize';
import { usePageSession, useSession } from '../hooks/useSession';
import '../../ui/badges.css';

/** The run's requests, faults and repairs along the slider, as dots with words. A click goes to a request's outcome, or to the action. */
export function RunMarks({ length }: { readonly length: number }): ReactElement {
  const { playback, record: records } = usePageSession();
  const [ref, size] = useElementSize<HTMLSpanElement>();
  const scenario = useSession((state) => state.scenario);
  const trace = useSession((state) => state.trace);
  // The marks are twice as high as their text.
  const width = size.height > 0 ? (2 * size.width) / size.height : 0;
  const marks = useMemo(
    () => (width > 0 ? layoutRunMarks({ trace, records, length }, width) : []),
    [trace, records, length, width],
  );
  return (
    <span ref={ref} className="run-marks" translate="no">
      {marks.map((mark) => {
        const { kind, text, name, eventIndex, request } = mark;
        const badge = request && getValueBadge(scenario, request.value);
        return (
          <Fragment key={eventIndex}>
            <span
              className="run-mark-dot"
              data-fault={kind === 'fault'}
              data-look={badge && (badge.styleIndex ?? 'none')}
              style={{ left: `${((100 * eventIndex) / length).toFixed(1)}%` }}
            />
            <button
              type="button"
              aria-label={name}
              title={name}
              data-kind={kind}
              style={{ left: `${mark.left.toFixed(1)}em`, width: `${mark.width.toFixed(1)}em` }}
              onClick={() =>
                request
                  ? playback.goToOutcome(request)
                  : playback.seek(eventIndex, playback.showPhaseCaption)
              }
            >
              {text}
            </button>
          </Fragment>
        );
      })}
    </span>
  );
}
