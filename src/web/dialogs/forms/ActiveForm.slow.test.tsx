// @vitest-environment happy-dom
import { act as actAsync, type ComponentProps, type ReactNode } from 'react';
import { expect, test, vi } from 'vitest';
import type { OpenDialog } from '#engine/session/state/state';
import { getPartitionGroups } from '#engine/snapshot/partitionGroups';
import { renderWithSession, stepTimes } from '../../../testing/web/services/renderPage.testkit.tsx';
import { preloadPart } from '../../hooks/useDownload.ts';
import { useSession } from '../../hooks/useSession.ts';
import { SERVER_COMMANDS } from '../../services/commands/clusterCommands.ts';
import { ActiveForm, loadClusterForm } from './ActiveForm.tsx';

function OpenForm(): ReactNode {
  const form = useSession((state) => state.form);
  return form && <ActiveForm form={form as ComponentProps<typeof ActiveForm>['form']} />;
}

async function renderForms(cluster: object = {}) {
  await preloadPart(loadClusterForm);
  const { session, act } = await renderWithSession(
    <OpenForm />,
    { delivery: 'auto', ...cluster },
    [],
  );
  function field(label: string): HTMLInputElement {
    const found = [...document.querySelectorAll('label')].find((one) =>
      one.textContent?.startsWith(label),
    );
    const input = found?.querySelector<HTMLInputElement>('input, select');
    if (!input) throw new Error(`No field is labelled "${label}"`);
    return input;
  }
  return {
    session,
    act,
    field,
    state: session.store.getState,
    open: (form: OpenDialog) => act(() => session.openForm(form)),
    submit: () => act(() => document.querySelector('form')?.requestSubmit()),
  };
}

test('each field of the network form sets, and later shows, its own condition', async () => {
  const { field, state, open, submit } = await renderForms();
  const typed = {
    'Minimum delay': '3',
    'Maximum delay': '7',
    'Requests lost': '10',
    'Replies lost': '20',
    'Messages that arrive twice': '40',
  };
  await open({ kind: 'networkConditions' });
  for (const [label, value] of Object.entries(typed)) field(label).value = value;
  await submit();
  expect(state().snapshot.world.weather).toEqual({
    delay: [3, 7],
    loss: 0.1,
    replyLoss: 0.2,
    duplicate: 0.4,
  });
  await open({ kind: 'networkConditions' });
  for (const [label, value] of Object.entries(typed)) expect(field(label).value).toBe(value);
});

test.each([
  ['Minimum delay', '99', 'above the maximum'],
  ['Maximum delay', '', 'A delay is a number'],
  ['Maximum delay', '1,000', 'Type 1000 or 1.'],
  ['Minimum delay', '0.0001', 'at most three decimals'],
  ['Replies lost', '101', 'A rate is a number'],
])('the network form refuses %s = "%s"', async (label, value, reason) => {
  const { field, state, open, submit } = await renderForms();
  await open({ kind: 'networkConditions' });
  field(label).value = value;
  await submit();
  expect(document.querySelector('[role=alert]')?.textContent).toContain(reason);
  expect(state().eventIndex).toBe(0);
});

test('the network form keeps the conditions that were not touched', async () => {
  const network = { delay: [8, 70_000], loss: 1 / 3, replyLoss: 0.0025, duplicate: 0 };
  const { field, state, open, submit } = await renderForms({ network });
  await open({ kind: 'networkConditions' });
  expect(field('Replies lost').value).toBe('0.25');
  field('Messages that arrive twice').value = '7';
  await submit();
  expect(state().snapshot.world.weather).toEqual({ ...network, duplicate: 0.07 });
});

test('a second proposal joins the undecided instance with another value', async () => {
  const { session, act, field, open, submit } = await renderForms();
  const offerAt = async (server: number): Promise<string[]> => {
    await act(() => session.openForm(null));
    await open({ kind: 'start', server });
    return [field('Instance').value, field('Value').value];
  };
  expect(await offerAt(1)).toEqual(['0', 'pear']);
  await submit();
  expect(await offerAt(1)).toEqual(['1', 'plum']);
  expect(await offerAt(3)).toEqual(['0', 'plum']);
  await act(() => stepTimes(session, 30));
  expect(await offerAt(3)).toEqual(['1', 'plum']);
});

test.each([
  [0, true],
  [1, false],
])('with %i clients, Done is offered: %s', async (clerks, isOffered) => {
  const { state } = await renderForms({ clerks });
  const done = SERVER_COMMANDS.find(({ id }) => id === 'done');
  expect(done?.isEnabled(state().snapshot, 1)).toBe(isOffered);
});

test.each([
  [2, [[1], [2]]],
  [3, [[1, 2], [3]]],
  [
    5,
    [
      [1, 2, 3],
      [4, 5],
    ],
  ],
])('the partition form starts with a minority of %i servers cut off', async (peers, groups) => {
  const { state, open, submit } = await renderForms({ peers });
  await open({ kind: 'partition' });
  await submit();
  expect(getPartitionGroups(state().snapshot.world)).toEqual(groups);
});

test('New run keeps the protocol, the clients and the speed', async () => {
  const { session, field, state, open, submit } = await renderForms({
    protocol: 'multi',
    clerks: 2,
  });
  session.playback.setSpeed(0.02);
  await open({ kind: 'newRun' });
  await actAsync(vi.dynamicImportSettled);
  field('Servers').value = '5';
  await submit();
  expect(state().scenario.cluster).toMatchObject({ protocol: 'multi', peers: 5, clerks: 2 });
  expect(state().speed).toBe(0.02);
});

test.each([
  ['a=1', true],
  ['a += 1', true],
  ['Put(a, 1)', true],
  ['pear', false],
])('the proposal %s is said not to reach the store: %s', async (value, isFlagged) => {
  const { field, open, act } = await renderForms();
  await open({ kind: 'start', server: 1 });
  field('Value').value = value;
  await act(() => field('Value').dispatchEvent(new Event('input', { bubbles: true })));
  expect(document.body.textContent.includes('will not reach the store')).toBe(isFlagged);
});
