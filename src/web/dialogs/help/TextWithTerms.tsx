import { type KeyboardEvent, type ReactNode, useEffect, useMemo, useState } from 'react';
import { findTerms, type TermMatch } from '#engine/scenario/course/findTerms';
import { RichText } from '../../components/RichText.tsx';
import { getLeadingPunctuation } from '../../components/ValueText.tsx';
import { isInside, useWindowKeys } from '../../design-system/useWindowKeys.ts';
import { TermDefinition } from './TermDefinition.tsx';
import { useDefinitions } from './useDefinitions.ts';

interface TextWithTermsProps {
  readonly text: string;
  /**
   * Whether the text describes the current run. This and `values` are passed on to `RichText`,
   * which uses them to decide which words are proposed values and are shown as coloured labels.
   */
  readonly isAboutRun?: boolean;
  readonly values?: readonly string[];
}

interface OpenTerm {
  readonly match: TermMatch;
  readonly anchor: DOMRect;
}

/**
 * Renders rich text in which the first mention of each glossary term can be clicked to show its
 * definition. Opening a definition does not move the focus, so a presentation remote keeps working.
 * Pass the text as the React `key`, so that the definition closes when the text changes.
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

  function linkTerms(span: string, offset: number): readonly ReactNode[] {
    const parts: ReactNode[] = [];
    let done = offset;
    for (const match of matches) {
      if (match.start < offset || match.end > offset + span.length) continue;
      const isOpen = open?.match === match;
      const punctuation = getLeadingPunctuation(span.slice(match.end - offset));
      parts.push(
        text.slice(done, match.start),
        <Term
          isOpen={isOpen}
          punctuation={punctuation}
          onPress={(anchor) => setOpen(isOpen ? null : { match, anchor })}
        >
          {text.slice(match.start, match.end)}
        </Term>,
      );
      done = match.end + punctuation.length;
    }
    return [...parts, span.slice(done - offset)];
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

interface TermProps {
  readonly isOpen: boolean;
  readonly punctuation: string;
  readonly children: string;
  onPress(anchor: DOMRect): void;
}

/** The button that opens a term's definition. */
function Term({ isOpen, punctuation, children, onPress }: TermProps): ReactNode {
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    if (!event.repeat) onPress(event.currentTarget.getBoundingClientRect());
  }
  return (
    <span style={{ whiteSpace: 'nowrap' }}>
      {/* biome-ignore lint/a11y/useSemanticElements: a button cannot be inline, so a translator would cut the sentence at it */}
      <span
        role="button"
        tabIndex={0}
        className="term"
        aria-expanded={isOpen}
        onClick={({ currentTarget }) => onPress(currentTarget.getBoundingClientRect())}
        onKeyDown={onKeyDown}
      >
        {children}
      </span>
      {punctuation}
    </span>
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
