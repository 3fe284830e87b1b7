import { ChevronDown } from 'lucide-react';
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import {
  formatPresentationTooltip,
  getPresentationCommand,
  type PresentationCommandId,
  type PresentationContext,
} from '../../page/commands/presentationCommands';
import { useEmbeddedIn } from '../../page/hooks/useEmbeddedIn';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { openEditor } from '../../page/layout';
import { getQuestionsToAsk } from '../../session/lesson/questions';
import { Menu, MenuItem } from '../../ui/Menu';
import { FullPageLink } from './embed/FullPageLink';

/** Code, the way out to the sandbox or the full page, and a menu of the presenter's tools. */
export function PresentationTools({
  presentation,
  isOwnRun,
}: {
  readonly presentation: PresentationContext;
  readonly isOwnRun: boolean;
}): ReactElement {
  const session = usePageSession();
  const isEmbedded = useEmbeddedIn() !== null;
  const isSwitched = useStore(presentation.ui, (state) => state.isSwitched);
  const quizMe = useSession((state) => state.preferences.quizMe);
  const hasOptionalQuestions = useSession(
    ({ scenario }) =>
      getQuestionsToAsk(scenario, true).length > getQuestionsToAsk(scenario, false).length,
  );
  const perform = (id: PresentationCommandId): void =>
    getPresentationCommand(id).perform(session, presentation);
  const button = (id: PresentationCommandId, label: string): ReactElement => (
    <button
      type="button"
      className="button button-plain"
      title={formatPresentationTooltip(id)}
      onClick={() => perform(id)}
    >
      {label}
    </button>
  );
  const item = (id: PresentationCommandId, label: string, shortcut: string): ReactElement => (
    <MenuItem label={label} shortcut={shortcut} onSelect={() => perform(id)} />
  );
  return (
    <div className="presentation-tools">
      {!isOwnRun && button('pseudocode', 'Code')}
      {isEmbedded ? <FullPageLink /> : button('bench', isOwnRun ? 'Exit' : 'Open in sandbox')}
      <Menu
        trigger={
          <button type="button" className="button button-plain">
            Present <ChevronDown size="1em" aria-hidden="true" />
          </button>
        }
      >
        <MenuItem
          label="Timeline"
          shortcut="L"
          checked={isSwitched !== isOwnRun}
          onSelect={() => perform('timeline')}
        />
        {hasOptionalQuestions && (
          <MenuItem
            label="Quiz me"
            checked={quizMe}
            onSelect={() => session.updatePreferences({ quizMe: !quizMe })}
          />
        )}
        {!isEmbedded && (
          <>
            {item('overview', 'Overview', 'T')}
            {item('speaker', 'Speaker window', 'S')}
            {item('hand-out', 'Handout', 'Ctrl+P')}
            <MenuItem label="Edit these slides" onSelect={() => openEditor(session.layout)} />
            <MenuItem label="Write a lesson" onSelect={() => void session.screens.showEditor()} />
            {document.fullscreenEnabled && (
              <MenuItem label="Full screen" onSelect={toggleFullScreen} />
            )}
          </>
        )}
      </Menu>
    </div>
  );
}

/** If the browser refuses, the slide simply stays in its window. */
function toggleFullScreen(): void {
  const change = document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen();
  change.catch(() => {});
}
