import { handleMessage } from '#engine/session/sandbox/networkRun';
import { listNodeButtons } from '#engine/session/sandbox/nodeButtons';
import { listWaitingMessages } from '#engine/snapshot/singleValue';

/** Presses one of a node's buttons, counted round, as the row of cards does. */
export function pressNodeButton(session, node, index = 0) {
  const { snapshot } = session.store.getState();
  const buttons = listNodeButtons(session.record.getCurrentRun().run, snapshot, node);
  const button = buttons[index % buttons.length];
  if (button) session.actions.performAllByHand(button.events, 'Pressed a button.');
}

/**
 * Makes one random move of a user who is the network of a Multi-Paxos run. Most moves deliver a
 * message, and prefer a recent one, so that rounds finish.
 */
export function clickAtRandom(session, pick, { keys = ['a'], values = [''] } = {}) {
  const { snapshot, eventIndex } = session.store.getState();
  const { nodes, clerks, cuts } = snapshot.world;
  const waiting = listWaitingMessages(snapshot).toSorted((a, b) => a.id - b.id);
  const act = (event) => session.actions.perform(event, '');
  const { address: node, status } = pick(nodes);
  const choice = waiting.length > 0 ? pick(60) : pick(11);
  const servers = nodes.map(({ address }) => address);
  const call = { op: 'put', key: pick(keys), value: pick(values) + eventIndex, servers };
  if (choice < 4)
    act({ type: 'call', node: pick(clerks).address, request: { type: 'call', call } });
  else if (choice < 8 || (choice === 9 && status !== 'up')) pressNodeButton(session, node, pick(2));
  else if (choice === 8) pressNodeButton(session, pick(clerks).address);
  else if (choice === 9) act({ type: 'crash', node, storage: 'kept' });
  else if (choice === 10 && cuts.length > 0) act({ type: 'heal' });
  else if (choice === 10) act({ type: 'cut', link: { from: node, to: 1 + (node % nodes.length) } });
  else if (choice === 11) act({ type: 'duplicate', wire: pick(waiting).id });
  else if (choice < 14) handleMessage(session, 'drop', pick(waiting).id);
  else handleMessage(session, 'deliver', pick(choice < 30 ? waiting : waiting.slice(-4)).id);
}
