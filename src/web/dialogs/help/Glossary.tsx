import { DEFINITIONS } from '#engine/scenario/course/definitions';
import { GLOSSARY } from '#engine/scenario/course/glossary';
import { TermDefinition } from './TermDefinition';

const ENTRIES = GLOSSARY.toSorted((a, b) => a.term.localeCompare(b.term, 'en'));

/** All terms, in a section that expands. */
export function Glossary() {
  return (
    <details className="glossary">
      <summary>Glossary</summary>
      <ul>
        {ENTRIES.map((entry) => (
          <li key={entry.term}>
            <TermDefinition entry={entry} definitions={DEFINITIONS} />
          </li>
        ))}
      </ul>
    </details>
  );
}
