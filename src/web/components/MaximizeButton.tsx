import { Maximize, Minimize } from 'lucide-react';
import { type MouseEvent, memo } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { restoreFocus } from '../design-system/focusTracking.ts';
import { useCommand } from '../hooks/useCommand.ts';
import { useSessionPart } from '../hooks/useSession.ts';
import type { PanelName } from '../services/layout.ts';
import './panel.css';

interface MaximizeButtonProps {
  readonly panel: PanelName;
  /**
   * The panel's title, used as the button's label. Omit it for an icon-only button, when the
   * panel's name is shown elsewhere.
   */
  readonly title?: string;
}

/** Maximizes or restores a panel. To save space, the panel's title doubles as this button. */
export const MaximizeButton = memo(function MaximizeButton({
  panel,
  title: heading,
}: MaximizeButtonProps) {
  const isMaximized = useStore(useSessionPart('layout'), ({ full }) => full === panel);
  const { title, label, perform } = useCommand(isMaximized ? 'all-regions' : 'full-size', panel);
  const iconOnly = heading === undefined;
  const Icon = isMaximized ? Minimize : Maximize;

  function onClick({ currentTarget }: MouseEvent<HTMLElement>) {
    flushSync(perform);
    // The button was remounted, so move the focus to the new element.
    restoreFocus(document.querySelector(`[data-region="${panel}"] .panel-size`), currentTarget);
  }

  return (
    <button
      type="button"
      className="panel-size"
      aria-label={iconOnly ? `${label}: ${panel}` : undefined}
      aria-pressed={isMaximized}
      title={title}
      onClick={onClick}
    >
      {heading}
      {(iconOnly || isMaximized) && <Icon size={14} aria-hidden="true" />}
    </button>
  );
});
