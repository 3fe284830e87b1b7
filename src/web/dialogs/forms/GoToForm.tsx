import { parseJumpTarget } from '#engine/session/playback/jumpTarget';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { ActionFormDialog } from './ActionFormDialog.tsx';

/** The *Go to event* form, which moves the cursor to an event number or a virtual time. */
export function GoToForm() {
  const { jumpTo } = useSessionPart('playback');
  const eventIndex = useSession((state) => state.eventIndex);
  const length = useSession((state) => state.length);
  return (
    <ActionFormDialog
      title="Go to event"
      submitLabel="Go"
      submit={(data) => {
        const jump = parseJumpTarget(String(data.get('place')));
        if (typeof jump === 'string') return jump;
        jumpTo(jump);
        return null;
      }}
    >
      <label>
        Event number, or a time in ms
        <input name="place" defaultValue={eventIndex} autoComplete="off" data-focus />
      </label>
      <p>
        This branch has {length} events so far. A higher number plays the run up to that event. To
        go to a time instead, add “ms”, as in “1 240 ms”.
      </p>
    </ActionFormDialog>
  );
}
