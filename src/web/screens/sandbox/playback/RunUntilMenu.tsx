import { ChevronDown } from 'lucide-react';
import { STOP_CONDITIONS } from '#engine/session/playback/stopConditions';
import { formatBreakpoint } from '#engine/session/state/breakpoints';
import { Menu, MenuHeading, MenuItem } from '../../../design-system/Menu';
import { useSession, useSessionPart } from '../../../hooks/useSession';
import { usePhraseFormatter, useProtocolTerms } from '../../../hooks/useVocabulary';

/**
 * Runs until a chosen condition holds or the user pauses, and manages breakpoints.
 */
export function RunUntilMenu() {
  const openForm = useSessionPart('openForm');
  const playback = useSessionPart('playback');
  const breakpoints = useSession((state) => state.breakpoints);
  const running = useSession((state) => state.player === 'runningToGoal');
  const snapshot = useSession((state) => state.snapshot);
  const terms = useProtocolTerms();
  const text = usePhraseFormatter();
  const trigger = (
    <button
      type="button"
      className="button button-link run-until"
      aria-label={breakpoints.length > 0 ? `Run until, ${breakpoints.length} set` : 'Run until'}
      title="Run until something happens, or set a breakpoint"
      data-running={running || undefined}
    >
      Run until{breakpoints.length > 0 && ` (${breakpoints.length})`}
      <ChevronDown size={14} aria-hidden="true" />
    </button>
  );
  return (
    <Menu trigger={trigger} side="top">
      <MenuHeading>Run until</MenuHeading>
      {STOP_CONDITIONS.filter(({ isAvailable }) => isAvailable(snapshot)).map((condition) => (
        <MenuItem
          key={condition.id}
          label={condition.label(terms)}
          onSelect={() => playback.runUntil({ condition })}
        />
      ))}
      {breakpoints.length > 0 && (
        <MenuItem
          label="The next breakpoint"
          onSelect={() => playback.runUntil({ breakpoint: 'next' })}
        />
      )}
      <MenuHeading>Breakpoints also stop playing</MenuHeading>
      {breakpoints.map((breakpoint) => {
        const name = text(formatBreakpoint(breakpoint, terms));
        return (
          <MenuItem
            key={name}
            label={`Remove “${name}”`}
            onSelect={() => playback.removeBreakpoint(breakpoint)}
          />
        );
      })}
      <MenuItem label="Breakpoint…" onSelect={() => openForm({ kind: 'breakpoint' })} />
    </Menu>
  );
}
