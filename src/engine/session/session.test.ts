import { expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';

test('notices from one scenario are not shown in the next', () => {
  const { session, state } = createTestSession(scenario([]));
  session.notices.showToast('This was the last slide.');
  session.open(scenario([]), null);
  expect(state().toast).toBeNull();
});
