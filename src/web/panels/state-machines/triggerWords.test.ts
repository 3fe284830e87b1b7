import { expect, test } from 'vitest';
import { getStatecharts } from '#engine/session/views/statecharts';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { getRoleStatecharts } from '#protocols/registry/statecharts';
import { describeTrigger } from './triggerWords.ts';

test.each(PROTOCOL_NAMES)('every event of the strip in %s has a few plain words', (protocol) => {
  const { summaries } = getRoleStatecharts(protocol);
  const charts = getStatecharts(protocol).filter(({ role }) => role in summaries);
  for (const { event } of charts.flatMap(({ transitions }) => transitions))
    expect(describeTrigger(event), event).toMatch(/^[a-z -]{1,27}$/);
});
