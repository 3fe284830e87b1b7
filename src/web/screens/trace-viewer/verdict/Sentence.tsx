import { Fragment, type ReactNode } from 'react';
import type { Mention } from '#coursework/lab-checker/properties/sentenceParts';
import { type PhraseOrString, toPhrase } from '#protocols/shared/phrase';
import { ValueMention } from '../../../design-system/ValueChip.tsx';
import { usePhraseFormatter } from '../../../hooks/useVocabulary.ts';
import type { ShortNames } from '../model/shortNames.ts';
import { CitingText, type LineLinks } from './CitingText.tsx';

interface Props {
  readonly text: PhraseOrString;
  readonly names: ShortNames;
  /** Whether to write "ballot 4" instead of a bare "4", which could be mistaken for a value. */
  readonly labelsBallots?: boolean;
  readonly links?: LineLinks;
}

/**
 * Renders a sentence about an imported log, with values and ballots named and coloured as in the
 * diagrams.
 */
export function Sentence({ text, names, labelsBallots = false, links }: Props): ReactNode {
  const format = usePhraseFormatter();
  function render(part: Mention | string | number, before = ''): ReactNode {
    if (typeof part === 'string' && links) return part && <CitingText text={part} links={links} />;
    if (typeof part !== 'object') return part;
    if (part.ballot)
      return `${labelsBallots && !/ballot $/i.test(before) ? 'ballot ' : ''}${names.ballot(part.ballot)}`;
    if (part.value !== undefined) return <ValueMention {...names.value(part.value)} />;
    return part.strings.map((words, i) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a template have no other identity
      <Fragment key={i}>
        {format(toPhrase(words))}
        {render(part.values[i] ?? '', words)}
      </Fragment>
    ));
  }
  return <span>{render(text)}</span>;
}
