import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { VIOLATION_TITLES } from '#protocols/api/properties/property';
import { useSessionPart } from '../../../hooks/useSession';
import { useViolationKind } from '../../../hooks/useViolations';
import { hasDetails, showDetailsTab, showsOnePicture } from '../../../services/layout';

/** The worst that the safety checks have found up to the current event. */
export function SafetyStatus(): ReactElement {
  const kind = useViolationKind();
  const layout = useSessionPart('layout');
  // With Details open there is always one region Safety. While its tab is closed, it is this verdict.
  const isRegion = useStore(
    layout,
    (state) => hasDetails(state) && showsOnePicture(state) && state.details.tab !== 'safety',
  );
  return (
    <section aria-label={isRegion ? 'Safety' : undefined}>
      <button
        type="button"
        className="safety-status"
        data-kind={kind ?? undefined}
        title="Show what was checked"
        onClick={() => showDetailsTab(layout, 'safety')}
      >
        {kind ? `${kind === 'rule' ? '⚠' : '✕'} ${VIOLATION_TITLES[kind]}` : '✓ Safe so far'}
      </button>
    </section>
  );
}
