// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { renderWithSession, stepTimes } from '../../../testing/web/services/renderPage.testkit.tsx';
import { submitClerkCall } from '../key-value/clerkCalls.ts';
import { LogPanel } from './LogPanel.tsx';

test.each(['multi', 'pmmc'])(
  'under %s, the empty log does not ask for a Put while one waits',
  async (protocol) => {
    const { session, page, act } = await renderWithSession(
      <LogPanel />,
      { protocol, clerks: 1, delivery: 'auto' },
      [{ kill: 'S2' }, { kill: 'S3' }],
    );
    await act(() => stepTimes(session, 2));
    await act(() => session.layout.setState({ view: 'sandbox' }));
    expect(page.textContent).not.toContain('Nothing has been proposed');
    await act(() => session.layout.setState({ view: 'bench' }));
    expect(page.textContent).toContain('Nothing has been proposed yet.');
    const clerk = session.store.getState().snapshot.world.clerks[0].address;
    const put = { op: 'put', key: 'a', value: 'x', first: null, only: false, autoplay: false };
    await act(() => submitClerkCall(session, { clerk, ...put }));
    await act(() => stepTimes(session, 40));
    expect(page.textContent).toContain('No server has accepted anything yet.');
    expect(page.textContent).not.toContain('Nothing has been proposed');
  },
);
