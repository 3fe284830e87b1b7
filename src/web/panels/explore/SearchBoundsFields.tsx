import { ChevronRight } from 'lucide-react';
import { type ReactNode, useEffect, useId, useState } from 'react';
import { useStore } from 'zustand';
import { useSession } from '../../hooks/useSession';
import {
  type BoundField,
  getFaultBoundFields,
  SEARCH_LIMIT_FIELDS,
  summarizeBounds,
} from './exploreFormValues';
import { FieldError } from './FieldError';
import { useExplorer } from './useExplorer';

/** Fields for the allowed faults, the search limits and the pruning condition. */
export function SearchBoundsFields() {
  const exploring = useExplorer();
  const id = useId();
  const bounds = useStore(exploring.store, (state) => state.choices.bounds);
  const prune = useStore(exploring.store, (state) => state.choices.prune);
  const refused = useStore(exploring.store, (state) => state.formError?.field ?? null);
  const cluster = useSession((state) => state.scenario.cluster);
  const faultFields = getFaultBoundFields(cluster);
  const has = (fields: readonly BoundField[]) => fields.some(({ key }) => key === refused);
  return (
    <>
      <CollapsibleSection
        title="What may happen"
        summary={summarizeBounds(faultFields, bounds)}
        hasError={has(faultFields)}
      >
        <Fields fields={faultFields} />
      </CollapsibleSection>
      <CollapsibleSection
        title="How far to look"
        summary={summarizeBounds(SEARCH_LIMIT_FIELDS, bounds)}
        hasError={has(SEARCH_LIMIT_FIELDS)}
      >
        <Fields fields={SEARCH_LIMIT_FIELDS} />
      </CollapsibleSection>
      <CollapsibleSection
        title="Prune the search"
        summary={prune.trim() === '' ? 'no pruning' : 'where a condition holds'}
        hasError={refused === 'prune'}
      >
        <label className="explore-prune">
          States in which this holds, as in a scenario file
          <textarea
            className="mono"
            rows={2}
            spellCheck={false}
            placeholder='{ "leader": "S1" }'
            aria-describedby={`${id}-prune`}
            value={prune}
            onChange={(event) => exploring.choose({ prune: event.target.value })}
          />
        </label>
        <FieldError field="prune" id={`${id}-prune`} />
      </CollapsibleSection>
    </>
  );
}

interface CollapsibleSectionProps {
  readonly title: string;
  /** A short description of the current settings. */
  readonly summary: string;
  /** One of its fields is invalid, so the section must open. */
  readonly hasError: boolean;
  readonly children: ReactNode;
}

function CollapsibleSection({ title, summary, hasError, children }: CollapsibleSectionProps) {
  const [open, setOpen] = useState(false);
  // Stays open while the user corrects the field.
  useEffect(() => {
    if (hasError) setOpen(true);
  }, [hasError]);
  return (
    <details
      className="explore-part"
      open={open}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>
        <ChevronRight size={14} aria-hidden="true" />
        <span>
          <b>{title}</b> <span className="explore-short">{summary}</span>
        </span>
      </summary>
      {children}
    </details>
  );
}

function Fields({ fields }: { fields: readonly BoundField[] }) {
  const exploring = useExplorer();
  const id = useId();
  const bounds = useStore(exploring.store, (state) => state.choices.bounds);
  return (
    <div className="explore-fields">
      {fields.map(({ key, label, help, mayBeEmpty }) => (
        <div key={key} className="explore-field">
          <label htmlFor={`${id}-${key}`}>{label}</label>
          <input
            id={`${id}-${key}`}
            inputMode="numeric"
            autoComplete="off"
            placeholder={mayBeEmpty ? 'any' : ''}
            aria-describedby={`${id}-${key}-help ${id}-${key}-refused`}
            value={bounds[key]}
            onChange={(event) =>
              exploring.choose({ bounds: { ...bounds, [key]: event.target.value } })
            }
          />
          <p id={`${id}-${key}-help`} className="explore-help">
            {help}
          </p>
          <FieldError field={key} id={`${id}-${key}-refused`} />
        </div>
      ))}
    </div>
  );
}
