import type { ReactElement } from 'react';
import { flushSync } from 'react-dom';
import { getPresenter } from '#protocols/registry/presenters';
import { restoreFocus } from '../../design-system/focusTracking.ts';
import { MenuItem } from '../../design-system/Menu.tsx';
import type { LogFieldId } from '../../diagrams/log/model/logSource.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { useProtocolTerms } from '../../hooks/useVocabulary.ts';
import { SELECT_COMMAND } from '../../services/commands/clusterCommands.ts';
import { hasDetails, showsOnePicture } from '../../services/layout.ts';
import type { PageSession } from '../../services/pageSession.ts';
import { useLogFields } from './useLogFields.ts';

export function ExplainValueButton(): ReactElement {
  const session = usePageSession();
  return (
    <button
      type="button"
      className="button button-link log-why"
      onClick={() => explainSlot(session, session.store.getState().getCurrentSlot())}
    >
      Why this value?
    </button>
  );
}

/**
 * The menu items that show or hide optional server state in the log, such as the duplicate table.
 */
export function LogFieldToggles(): ReactElement {
  const { fields, toggle } = useLogFields();
  const { leader, log } = getPresenter(useSession(({ snapshot }) => snapshot.protocol));
  const hasClients = useSession(({ snapshot }) => snapshot.world.clerks.length > 0);
  const labels = useProtocolTerms();
  const max = log.getMarkers(labels).find(({ of }) => of === 'lastHeard');
  const renderToggle = (id: LogFieldId, label: string) => (
    <MenuItem label={label} checked={fields.includes(id)} onSelect={() => toggle(id)} />
  );
  return (
    <>
      {renderToggle('heard', 'What each server has heard')}
      {hasClients && renderToggle('duplicates', 'Each client’s last reply (duplicate table)')}
      {max && renderToggle('max', `Each server’s highest ${labels.position} (${max.label})`)}
      {leader &&
        renderToggle('promise', `The ballot ${labels.promised} for all ${labels.position}s`)}
      {log.getQueuedValues && renderToggle('window', 'Each replica’s window')}
    </>
  );
}

/**
 * Opens *Why this value?* for a slot. It opens in the Inspector, or in a dialog if the Details
 * panel is closed. If the Inspector replaces the log, the keyboard focus moves to the Inspector.
 */
export function explainSlot(session: PageSession, slot: number): void {
  const layout = session.layout.getState();
  if (showsOnePicture(layout) && !hasDetails(layout)) {
    session.openForm({ kind: 'votes', slot });
    return;
  }
  const heading = document.activeElement as HTMLElement | null;
  flushSync(() => SELECT_COMMAND.perform(session, { kind: 'instance', seq: slot }));
  if (heading?.isConnected) return;
  restoreFocus(document.querySelector('[data-region="Inspector"] .panel-size'), heading);
  // A short window shows only the top of a panel.
  document.querySelector('[data-region="Inspector"]')?.scrollIntoView({ block: 'nearest' });
}
