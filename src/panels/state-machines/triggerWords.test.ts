import { expect, test } from 'vitest';
import { getRoleStatecharts } from '../../cluster/statecharts';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import { getStatecharts } from '../../session/views/statecharts';
import { describeTrigger } from './triggerWords';

test.each(PROTOCOL_NAMES)('every event of the strip in %s has a few plain words', (protocol) => {
  const { summaries } = getRoleStatecharts(protocol);
  const charts = getStatecharts(protocol).filter(({ role }) => role in summaries);
  for (const { event } of charts.flatMap(({ transitions }) => transitions))
    expect(describeTrigger(event), event).toMatch(/^[a-z -]{1,27}$/);
});
