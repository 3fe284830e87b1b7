import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { findTerms, type TermMatch } from '#engine/scenario/course/findTerms';
import { RichText } from '../../components/RichText';
import { getLeadingPunctuation } from '../../components/ValueText';
import { isInside, useWindowKeys } from '../../design-system/useWindowKeys';
import { TermDefinition } from './TermDefinition';
import { useDefinitions } from './useDefinitions';

interface TextWithTermsProps {
  readonly text: string;
  /** As for `RichText`. */
  readonly isAboutRun?: boolean;
  readonly values?: readonly string[];
}

interface OpenTerm {
  readonly match: TermMatch;
  readonly anchor: DOMRect;
}

/**
 * Rich text in which the first mention of each glossary term opens its definition. The focus stays
 * where it is, so a clicker keeps working. Give it the text as its key.
 */
export function TextWithTerms({ text, isAboutRun = true, values }: TextWithTermsProps) {
  const [open, setOpen] = useState<OpenTerm | null>(null);
  const close = (): void => setOpen(null);
  const definitions = useDefinitions(open !== null, close);
  const matches = useMemo(
    () =>
      findTerms(text).filter(
        (match, i, all) => all.findIndex(({ entry }) => entry === match.entry) === i,
      ),
    [text],
  );

  function linkTerms(span: string, offset: number): ReactNode {
    const parts: ReactNode[] = [];
    let done = offset;
    for (const match of matches) {
      if (match.start < offset || match.end > offset + span.length) continue;
      const isOpen = open?.match === match;
      const punctuation = getLeadingPunctuation(span.slice(match.end - offset));
      parts.push(
        <span key={`before ${match.start}`}>{text.slice(done, match.start)}</span>,
        <span key={match.start} style={{ whiteSpace: 'nowrap' }}>
          <button
            type="button"
            className="term"
            aria-expanded={isOpen}
            onClick={({ currentTarget }) =>
              setOpen(isOpen ? null : { match, anchor: currentTarget.getBoundingClientRect() })
            }
          >
            {text.slice(match.start, match.end)}
          </button>
          {punctuation}
        </span>,
      );
      done = match.end + punctuation.length;
    }
    return [...parts, <span key="rest">{span.slice(done - offset)}</span>];
  }

  return (
    <>
      <RichText text={text} isAboutRun={isAboutRun} values={values} renderSpan={linkTerms} />
      {open && definitions && (
        <DefinitionCard anchor={open.anchor} onClose={close}>
          <TermDefinition entry={open.match.entry} definitions={definitions} linksToLesson />
        </DefinitionCard>
      )}
    </>
  );
}

interface DefinitionCardProps {
  readonly anchor: DOMRect;
  readonly children: ReactNode;
  onClose(): void;
}

function DefinitionCard({ anchor, children, onClose }: DefinitionCardProps) {
  useWindowKeys(({ key }) => key === 'Escape' && onClose(), { capture: true });
  useEffect(() => {
    const closeIfOutside = ({ target }: Event) =>
      isInside(target, '.term, .term-card') || onClose();
    window.addEventListener('pointerdown', closeIfOutside);
    return () => window.removeEventListener('pointerdown', closeIfOutside);
  }, [onClose]);
  return (
    <span
      className="term-card"
      role="note"
      style={{ top: anchor.bottom, left: `min(${anchor.left}px, 100vw - var(--width) - 16px)` }}
    >
      {children}
    </span>
  );
}
