import type { ReactElement } from 'react';
import { DEFINITIONS } from '#engine/scenario/course/definitions';
import { GLOSSARY } from '#engine/scenario/course/glossary';
import { TermDefinition } from './TermDefinition.tsx';

const ENTRIES = GLOSSARY.toSorted((a, b) => a.term.localeCompare(b.term, 'en'));

/** All terms with their definitions, in alphabetical order. */
export function Glossary({ linksToLessons = false }: { linksToLessons?: boolean }): ReactElement {
  return (
    <ul>
      {ENTRIES.map((entry) => (
        <li key={entry.term}>
          <TermDefinition entry={entry} definitions={DEFINITIONS} linksToLesson={linksToLessons} />
        </li>
      ))}
    </ul>
  );
}
