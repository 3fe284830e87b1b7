import { useStore } from 'zustand';
import { ScenarioOptions } from '../../../components/ScenarioOptions.tsx';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

/**
 * The prefix of a draft's `<option>` value. It cannot clash with a scenario id, because those
 * contain no colon.
 */
const DRAFT = 'draft:';

/** Chooses among the drafts and the bundled scenarios. */
export function ScenarioPicker() {
  const { catalogue, openById } = useSessionPart('scenarios');
  const id = useSession((state) => state.scenarioId);
  const title = useSession((state) => state.scenario.title);
  const drafts = useSessionPart('drafts');
  const { all, openId } = useStore(drafts.store);
  const openDraft = all.find((draft) => draft.id === openId);
  const open = (value: string) =>
    value.startsWith(DRAFT) ? drafts.open(value.slice(DRAFT.length)) : openById(value);
  return (
    <label>
      Scenario
      <select
        className="select"
        aria-label="Scenario"
        title={title}
        value={openDraft ? DRAFT + openDraft.id : (id ?? '')}
        onChange={(event) => void open(event.target.value)}
      >
        {id === null && !openDraft && <option value="">{title}</option>}
        {all.length > 0 && (
          <optgroup label="Your drafts">
            {all.map((draft) => (
              <option key={draft.id} value={DRAFT + draft.id}>
                {draft.title}
              </option>
            ))}
          </optgroup>
        )}
        <ScenarioOptions catalogue={catalogue} />
      </select>
    </label>
  );
}
