import { sum } from 'd3-array';
import { Search } from 'lucide-react';
import { useId, useMemo, useRef, useState } from 'react';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';
import { BugCard } from './BugCard.tsx';
import { getBugListingGroups } from './bugListings.ts';
import './bugList.css';

const NONE: readonly string[] = [];

/** Lists the bugs that can be enabled in this cluster, with a filter and a switch for each. */
export function BugList() {
  const { catalogue } = useSessionPart('scenarios');
  const cluster = useSession((state) => state.scenario.cluster);
  const broken = useSession(({ snapshot }) => snapshot.world.broken) ?? NONE;
  const [text, setText] = useState('');
  const vocabulary = useSession(({ preferences }) => preferences.words);
  const groups = useMemo(
    () => getBugListingGroups(cluster, catalogue, text, vocabulary),
    [cluster, catalogue, text, vocabulary],
  );
  const count = sum(groups, ({ cards }) => cards.length);
  const all = useMemo(
    () => sum(getBugListingGroups(cluster, catalogue), ({ cards }) => cards.length),
    [cluster, catalogue],
  );
  const heading = useId();
  const scroller = useRef<HTMLDivElement>(null);
  function filter(next: string): void {
    setText(next);
    // The best matches are the first, and the field stays in view while the list scrolls.
    scroller.current?.scrollTo({ top: 0 });
  }
  return (
    <div ref={scroller} className="safety-scroll bug-list">
      <p className="bug-list-intro">
        One bug is enough to break Paxos. Enable one and keep playing, or ask whether it is still
        safe. Enabling a bug affects this run only from now on.
      </p>
      <div className="bug-list-filter">
        <Search size={14} aria-hidden="true" />
        <input
          type="search"
          aria-label="Filter the bugs"
          placeholder={`Filter ${all} bugs`}
          value={text}
          onChange={(event) => filter(event.target.value)}
        />
        <span className="bug-list-count" data-announce>
          {text.trim() !== '' && `${count} of ${all}`}
        </span>
      </div>
      {count === 0 && (
        <p className="bug-list-empty">
          {all === 0
            ? 'This protocol has no bugs to enable.'
            : 'No bug matches. Try a term such as “promise”, “majority” or “Done”.'}
        </p>
      )}
      {groups.map(({ role, cards }, i) => (
        <section key={role} aria-labelledby={`${heading}-${i}`}>
          <h3 id={`${heading}-${i}`} className="bug-list-role">
            {role}
          </h3>
          <ul className="bug-list-cards">
            {cards.map((card) => (
              <BugCard key={card.id} card={card} wrong={broken.includes(card.id)} />
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
