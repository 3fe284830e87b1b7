import { type ReactElement, useContext, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { handleMessage } from '#engine/session/sandbox/networkRun';
import { listNodeButtons, nameNodeButton } from '#engine/session/sandbox/nodeButtons';
import { phrase } from '#protocols/shared/phrase';
import type { Address } from '#simulator/address';
import { ClusterContextMenu } from '../../../components/menus/ClusterContextMenu.tsx';
import { BarePanelsContext, Panel } from '../../../components/Panel.tsx';
import { SheetContext } from '../../../design-system/sheetContext.ts';
import { useElementSize } from '../../../design-system/useElementSize.ts';
import { layoutCards } from '../../../diagrams/cards/layout/layoutCards.ts';
import { buildCards } from '../../../diagrams/cards/model/buildCards.ts';
import { CardRow } from '../../../diagrams/cards/view/CardRow.tsx';
import { usePageSession, useSession } from '../../../hooks/useSession.ts';
import { useProtocolTerms } from '../../../hooks/useVocabulary.ts';
import { handleKeyOnTarget } from '../../../services/commands/keyDispatch.ts';
import { SendingSwitch } from '../../key-value/SendingSwitch.tsx';
import './cardsPanel.css';

/** The smallest text of an exported slide, in px. A slide cannot scroll, so nine cards must fit in a row. */
const MIN_SHEET_TEXT = 10;

/** The *Cluster* view while the user is the network of a Multi-Paxos run. */
export function CardsPanel(): ReactElement {
  return (
    <BarePanelsContext value={true}>
      <Panel name="Cluster">
        <ClusterContextMenu>
          <div className="cards-panel">
            <Cards />
          </div>
        </ClusterContextMenu>
      </Panel>
    </BarePanelsContext>
  );
}

function Cards(): ReactElement {
  const session = usePageSession();
  const terms = useProtocolTerms();
  const isSheet = useContext(SheetContext);
  const source = useSession(
    useShallow(({ scenario, snapshot, trace, eventIndex, records, preferences }) => {
      return { scenario, snapshot, trace, eventIndex, records, observer: preferences.observer };
    }),
  );
  const model = useMemo(() => buildCards({ ...source, terms }), [source, terms]);
  const [ref, size] = useElementSize<HTMLDivElement>();
  const layout = useMemo(() => {
    if (!ref.current || size.width === 0) return null;
    const least = Number.parseFloat(getComputedStyle(ref.current).fontSize);
    return layoutCards(model, size, isSheet ? MIN_SHEET_TEXT : least);
  }, [model, size, ref, isSheet]);
  const isDslabs = terms.name !== 'papers';

  function press(node: Address, index: number): void {
    const { snapshot } = session.store.getState();
    const button = listNodeButtons(session.record.getCurrentRun().run, snapshot, node)[index];
    if (button)
      session.actions.performAllByHand(button.events, phrase`${nameNodeButton(node, button)}.`);
  }

  return (
    <div ref={ref} className="cards-area">
      {layout && (
        <CardRow
          layout={layout}
          onButton={press}
          onMessage={(type, id) => handleMessage(session, type, id)}
          onMessageKey={(id, event) =>
            handleKeyOnTarget(session, { kind: 'message', id }, event) && event.preventDefault()
          }
        >
          {!isSheet && (
            <SendingSwitch
              label="DSLabs words"
              title="Call the messages P1A, P1B, P2A and P2B, and use the other words of DSLabs"
              isOn={isDslabs}
              onToggle={() => session.updatePreferences({ words: isDslabs ? 'papers' : 'dslabs' })}
            />
          )}
        </CardRow>
      )}
    </div>
  );
}
