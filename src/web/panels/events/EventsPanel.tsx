import { Search } from 'lucide-react';
import { useRef, useState } from 'react';
import { Panel } from '../../components/Panel';
import { restoreFocus } from '../../design-system/focusTracking';
import { useSession, useSessionPart } from '../../hooks/useSession';
import { BreakpointList } from './BreakpointList';
import { EventList } from './EventList';
import { EventSearchBar } from './EventSearchBar';
import './eventsPanel.css';

/** The events so far, with their search. */
export function EventsPanel() {
  const { ask: search } = useSessionPart('search');
  const hasQuery = useSession((state) => state.search.text !== '');

  const [searchOpened, setSearchOpened] = useState(false);
  const opener = useRef<HTMLButtonElement>(null);
  const searching = searchOpened || hasQuery;

  function setSearching(on: boolean) {
    if (!on) search('');
    setSearchOpened(on);
  }

  return (
    <Panel name="Events">
      <button
        ref={opener}
        type="button"
        className="button button-plain events-search"
        aria-label="Find events"
        title="Find events"
        aria-expanded={searching}
        onClick={() => setSearching(!searching)}
      >
        <Search size={16} aria-hidden="true" />
      </button>

      <div className="events">
        {searching && (
          <EventSearchBar
            onClose={() => {
              setSearching(false);
              restoreFocus(opener.current);
            }}
          />
        )}
        {!searching && <BreakpointList />}
        <EventList />
      </div>
    </Panel>
  );
}
