import { ChevronDown } from 'lucide-react';
import { memo, useEffect, useId, useRef } from 'react';
import { useStore } from 'zustand';
import type { PropertyView } from '#engine/session/views/safety';
import { VIOLATION_TITLES } from '#protocols/api/properties/property';
import { toPhrase } from '#protocols/shared/phrase';
import { useSessionPart } from '../../hooks/useSession';
import { usePhraseFormatter } from '../../hooks/useVocabulary';
import { EventLink } from './EventLink';
import { FoldedEntry } from './FoldedEntry';
import { PropertyStatusIcon } from './PropertyStatusIcon';
import { PROPERTY_TITLES } from './propertyTitles';
import { ViolationProofDetails } from './ViolationProofDetails';

interface PropertyRowProps {
  readonly property: PropertyView;
}

/** Most events affect only a few properties. */
const arePropsEqual = ({ property: a }: PropertyRowProps, { property: b }: PropertyRowProps) =>
  a.id === b.id && a.says === b.says && a.state === b.state && a.at === b.at;

/** A property and its status. A violated property expands to show its proof. */
export const PropertyRow = memo(function PropertyRow({ property }: PropertyRowProps) {
  const { id, says, kind, state, at } = property;
  const text = usePhraseFormatter();
  const isBroken = state === 'broken';
  const statement = (
    <p className="safety-statement">
      {text(says)} <span className="safety-id mono">{id}</span>
    </p>
  );
  return (
    <li className="safety-row" data-state={state} data-kind={kind} data-property={id}>
      <PropertyStatusIcon state={state} kind={kind} />
      {isBroken ? (
        <>
          {statement}
          <ViolationDetails property={property} />
        </>
      ) : (
        <FoldedEntry title={text(toPhrase(PROPERTY_TITLES[id] ?? id))}>
          {statement}
          <div className="safety-state">
            {at === null ? (
              'not exercised yet'
            ) : (
              <>
                holds · <EventLink at={at}>last at</EventLink>
              </>
            )}
          </div>
        </FoldedEntry>
      )}
    </li>
  );
}, arePropsEqual);

function ViolationDetails({ property: { id, kind, at } }: { property: PropertyView }) {
  const safety = useSessionPart('safety');
  const select = useSessionPart('select');
  const hover = useSessionPart('hover');
  const isOpen = useStore(safety, ({ open }) => open === id);
  const asked = useStore(safety, ({ isRevealRequested }) => isRevealRequested);
  const button = useRef<HTMLButtonElement>(null);
  const proof = useId();
  const target = { kind: 'property', id } as const;

  useEffect(() => {
    if (!isOpen || !asked) return;
    select({ kind: 'property', id });
    button.current?.closest('li')?.scrollIntoView({ block: 'start' });
    button.current?.focus({ preventScroll: true });
  }, [isOpen, asked, id, select]);

  function toggle() {
    safety.setState({ open: isOpen ? null : id });
    select(isOpen ? null : target);
  }

  return (
    <>
      <div className="safety-state">
        {at !== null && (
          <>
            <b>{VIOLATION_TITLES[kind]}</b> <EventLink at={at}>at</EventLink>
          </>
        )}
        <button
          ref={button}
          type="button"
          className="button safety-toggle"
          aria-expanded={isOpen}
          aria-controls={proof}
          onClick={toggle}
          onPointerEnter={() => hover(target)}
          onPointerLeave={() => hover(null)}
        >
          Proof
          <ChevronDown size={14} aria-hidden="true" />
        </button>
      </div>
      <div id={proof} className="safety-proof" hidden={!isOpen}>
        {isOpen && <ViolationProofDetails property={id} />}
      </div>
    </>
  );
}
