import { COURSE_LESSONS } from '#engine/scenario/course/course';
import type { GlossaryEntry } from '#engine/scenario/course/glossary';
import { toPhrase } from '#protocols/shared/phrase';
import { useEmbeddedIn } from '../../hooks/useEmbeddedIn.ts';
import { usePhraseFormatter } from '../../hooks/useVocabulary.ts';
import { createHash } from '../../services/url/urlOptions.ts';
import type { Definitions } from './useDefinitions.ts';
import './glossary.css';

interface TermDefinitionProps {
  readonly entry: GlossaryEntry;
  readonly definitions: Definitions;
  readonly linksToLesson?: boolean;
}

/** A term with its definition, its synonyms and the lesson that teaches it. */
export function TermDefinition({ entry, definitions, linksToLesson = false }: TermDefinitionProps) {
  // Following a link within an embed would replace the embedded slides.
  const target = useEmbeddedIn() === null ? undefined : '_blank';
  const text = usePhraseFormatter();
  const { term, synonyms, lesson } = entry;
  const name = `Lesson\u00a0${lesson}`;
  return (
    <span className="term-definition">
      <dfn>{text(toPhrase(term))}</dfn>: {text(toPhrase(definitions[term] ?? ''))}{' '}
      <span className="term-details">
        {synonyms && `Also: ${synonyms.join(', ')}. `}
        {linksToLesson ? (
          <a
            href={createHash('stage', [`scenario=${COURSE_LESSONS[lesson - 1]?.id}`])}
            target={target}
          >
            {name}
          </a>
        ) : (
          name
        )}
        .
      </span>
    </span>
  );
}
