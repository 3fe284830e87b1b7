import type { PageSession } from '../../page/pageSession';
import { showSafetyTab } from '../safety/safetyPanelStore';

/**
 * Lets the proof of a violation offer a search for the shortest counterexample. The search code is
 * loaded on demand.
 */
export function enableShortestCounterexampleSearch(session: PageSession): void {
  session.safety.setState({
    async findShortest(property) {
      const { getExploreController } = await import('./getExploreController');
      getExploreController(session).findShortest(property);
      showSafetyTab(session.safety, 'explore');
    },
  });
}
