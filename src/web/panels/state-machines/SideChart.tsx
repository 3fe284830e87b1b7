import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { formatAddress } from '#simulator/address';
import { POPUP } from '../../design-system/popups';
import { useSizeInEm } from '../../design-system/useSizeInEm';
import { useWindowKeys } from '../../design-system/useWindowKeys';
import { RoleChart } from '../inspector/roles/RoleChart';
import { LiveChart } from './LiveChart';
import { useChartRoles } from './useChartRoles';
import { usePinnableSubject } from './usePinnableSubject';
import type { ServerRoleChoice } from './useShowRole';
import { useShowRole } from './useShowRole';

interface SideChartProps extends ServerRoleChoice {
  onClose(): void;
}

/** In em: the heading and its sentence, and the notes and the button below the chart. */
const HEIGHT_AROUND_CHART = 15;

/** One role's statechart in the panel's place. */
export function SideChart({ server, role, onClose }: SideChartProps): ReactNode {
  const { subject: followed, onPick } = usePinnableSubject();
  const subject = { ...followed, server };
  const view = useChartRoles(subject).find(({ machine }) => machine.chart.role === role);
  const showRole = useShowRole();
  const [panel, size] = useSizeInEm<HTMLElement>();
  // On a phone the chart opens above the log, and so far from the strip.
  useEffect(() => void panel.current?.scrollIntoView({ block: 'nearest' }), [panel]);

  function closeOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || document.querySelector(POPUP)) return;
    event.stopPropagation();
    onClose();
  }
  useWindowKeys(closeOnEscape, { capture: true, ignoreIn: 'dialog' });

  if (!view) return null;
  const name = `${formatAddress(server)}’s ${role}`;
  return (
    <section ref={panel} className="side-chart" aria-label={name}>
      <LiveChart
        view={view}
        subject={subject}
        heading={
          <>
            <b>{name}</b>
            <button
              type="button"
              className="button button-link"
              onClick={() => showRole({ server, role }, 'code')}
            >
              Pseudo-code
            </button>
            <button
              type="button"
              className="button button-plain"
              aria-label="Close the statechart"
              onClick={onClose}
            >
              <X size={16} aria-hidden="true" />
            </button>
          </>
        }
      >
        <RoleChart
          key={role}
          view={{ ...view, note: null }}
          direction="down"
          variables={null}
          room={{ ...size, height: size.height - HEIGHT_AROUND_CHART }}
          listsOnRequest
          subject={subject}
          onPick={onPick}
        />
      </LiveChart>
    </section>
  );
}
