// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import { renderWithSession, stepTimes } from '../../page/renderPage.testkit';
import { STEP_S3_LEADS, TAKEOVER_SCRIPT } from '../../session/facts/takeoverScripts.testkit';
import { StateMachinesPanel } from './StateMachinesPanel';

const deliver = (from: string, to: string, kind: string) => ({ deliver: { from, to, kind } });

/** Each row's role, current state and transition. */
const readRows = (page: HTMLElement): string[] =>
  [...page.querySelectorAll('.state-row')].map((row) =>
    ['button', '.state-row-note', '[aria-current]', '.state-row-transition']
      .flatMap((part) => row.querySelector(part)?.textContent ?? [])
      .join(' | '),
  );

/** The open tab and the slot. */
const subtitle = (page: HTMLElement): string =>
  ['[aria-selected="true"]', '.panel-subtitle']
    .map((one) => page.querySelector(one)?.textContent)
    .join(', ');

describe('the State machines panel', () => {
  const script = [
    { start: { peer: 'S1', seq: 2, value: 'x' } },
    { start: { peer: 'S3', seq: 2, value: 'y' } },
    deliver('S1', 'S3', 'prepare'),
    deliver('S1', 'S2', 'prepare'),
    deliver('S2', 'S1', 'promise'),
  ];

  test('stays with a proposer through its phases', async () => {
    const round = [
      ['prepare', 'promise'],
      ['accept', 'accepted'],
    ].flatMap(([ask = '', reply = '']) => [deliver('S2', 'S3', ask), deliver('S3', 'S2', reply)]);
    const steps = [
      { start: { peer: 'S2', seq: 0, value: 'x' } },
      ...round,
      deliver('S2', 'S1', 'decided'),
    ];
    const { session, page, act } = await renderWithSession(<StateMachinesPanel />, {}, steps);
    const states = [];
    for (const _ of steps) {
      await act(() => stepTimes(session, 1));
      expect(subtitle(page)).toBe('S2, instance 0');
      states.push(page.querySelector('[aria-current]')?.textContent);
    }
    expect(states.join(' ')).toBe('preparing preparing accepting accepting decided decided');
  });

  test('follows the later of two proposers, and the other if that one crashes', async () => {
    const { session, page, act } = await renderWithSession(<StateMachinesPanel />, {}, [
      ...script,
      { kill: 'S3' },
    ]);
    await act(() => stepTimes(session, 3));
    expect(readRows(page)).toEqual([
      'Proposer | preparing',
      'Acceptor | promised | prepare [else] / reject prepare',
      'Learner | unaware',
    ]);
    await act(() => stepTimes(session, 2));
    expect(subtitle(page)).toBe('S3, instance 2');
    await act(() => stepTimes(session, 1));
    expect(subtitle(page)).toBe('S1, instance 2');
  });

  test('names a real slot when a PMMC replica gets a request again that has none yet', async () => {
    const { session, page, act } = await renderWithSession(
      <StateMachinesPanel />,
      { protocol: 'pmmc' },
      [{ propose: { peer: 'S2', value: 'x' } }, { propose: { peer: 'S2', value: 'x' } }],
    );
    await act(() => stepTimes(session, 2));
    expect(session.record.recordAt(2)?.explanations[0]?.because.slot).toBe(-1);
    expect(subtitle(page)).toMatch(/, slot 1$/);
  });

  test('stays with the server whose tab was picked, until told to follow again', async () => {
    const { session, page, act } = await renderWithSession(<StateMachinesPanel />, {}, script);
    await act(() => page.querySelectorAll<HTMLElement>('[role=tab]')[1]?.click());
    await act(() => stepTimes(session, 5));
    expect(subtitle(page)).toBe('S2, instance 2');
    expect(readRows(page)).toEqual(['Proposer | idle', 'Acceptor | promised', 'Learner | unaware']);
    await act(() => page.querySelector('input')?.click());
    expect(subtitle(page)).toBe('S3, instance 2');
  });

  test('shows a Multi-Paxos leader taking over, without the states of other policies', async () => {
    const { session, page, act } = await renderWithSession(
      <StateMachinesPanel />,
      { protocol: 'multi' },
      TAKEOVER_SCRIPT,
    );
    await act(() => stepTimes(session, STEP_S3_LEADS));
    expect(readRows(page).slice(0, 2)).toEqual([
      'Leader | leading | promise [completes a majority of promises]',
      'Acceptor | bound | accept [ballot = own]',
    ]);
    expect(page.textContent).not.toContain('backing off');
  });

  test('shows a PMMC scout in the event that ends it, and then that none is running', async () => {
    const { session, page, act } = await renderWithSession(
      <StateMachinesPanel />,
      { protocol: 'pmmc' },
      [deliver('S3', 'S1', 'p1a'), deliver('S1', 'S3', 'p1b'), deliver('S1', 'S3', 'p1a')],
    );
    await act(() => stepTimes(session, 2));
    expect(readRows(page)).toEqual([
      'Replica | serving',
      'Leader | active | adopted [ballot = own]',
      'Scout | ballot 0.S3 | adopted | promise [completes a majority]',
      'Commander | none running',
      'Acceptor | bound',
    ]);
    await act(() => stepTimes(session, 1));
    expect(readRows(page)[2]).toBe('Scout | none running');
  });
});
