import { CirclePlus, FolderOpen, TableOfContents } from 'lucide-react';
import { useStore } from 'zustand';
import { OpenFileButton } from '../../../page/components/OpenFileButton';
import { ScenarioOptions } from '../../../page/components/ScenarioOptions';
import { useActions, useSession } from '../../../page/hooks/useSession';
import type { CatalogueEntry } from '../../../page/loadScenario';

function byGroup(
  entries: readonly CatalogueEntry[],
): ReadonlyMap<string, readonly CatalogueEntry[]> {
  const groups = new Map<string, CatalogueEntry[]>();
  for (const entry of entries) groups.set(entry.group, [...(groups.get(entry.group) ?? []), entry]);
  return groups;
}

/** Starts the value of a draft's option. No scenario id has a colon. */
const DRAFT = 'draft:';

/** Chooses among the drafts and the scenarios that came with the page, or opens a file. */
export function ScenarioPicker() {
  const { catalogue, openById } = useActions('scenarios');
  const layout = useActions('layout');
  const openForm = useActions('openForm');
  const id = useSession((state) => state.scenarioId);
  const title = useSession((state) => state.scenario.title);
  const drafts = useActions('drafts');
  const { all, openId } = useStore(drafts.store);
  const openDraft = all.find((draft) => draft.id === openId);
  const open = (value: string) =>
    value.startsWith(DRAFT) ? drafts.open(value.slice(DRAFT.length)) : openById(value);
  return (
    <>
      <select
        className="select header-scenario"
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
        <ScenarioOptions groups={byGroup(catalogue)} />
      </select>
      <button
        type="button"
        className="button"
        aria-label="Browse scenarios"
        aria-haspopup="dialog"
        title="Browse and search what there is, with a sentence about each (O)"
        onClick={() => layout.setState({ libraryMode: 'all' })}
      >
        <TableOfContents size={16} aria-hidden="true" />
      </button>
      <button
        type="button"
        className="button"
        aria-label="New run…"
        title="New run…: choose the servers, and begin with nothing"
        onClick={() => openForm({ kind: 'newRun' })}
      >
        <CirclePlus size={16} aria-hidden="true" />
      </button>
      <OpenFileButton
        className="button"
        aria-label="Open a scenario file"
        title="Open a scenario file, or a trace of your own implementation"
      >
        <FolderOpen size={16} aria-hidden="true" />
      </OpenFileButton>
    </>
  );
}
