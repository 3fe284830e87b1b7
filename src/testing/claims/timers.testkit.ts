/*
 * Checks what the caption at the end of a run says about timers. `timerClaims.slow.test.ts` also
 * varies the timeouts, and compares each number with the timer's bar in the timeline.
 */

import { getTimeouts } from '#engine/snapshot/timeouts';
import { getMessageCategory } from '#protocols/registry/messages';
import { getProtocolOf } from '#protocols/registry/protocols';
import { parseAddress } from '#simulator/address';

const MS = '([\\d.]+)\\sms';

const toSnapshot = ({ world }) => ({
  world,
  protocol: getProtocolOf(world.nodes.find(({ state }) => state).state).name,
});

const haveCampaigned = (run, names): boolean =>
  names
    .match(/S\d/g)
    .every((name) =>
      run.messages.some(
        ({ from, message }) =>
          from === parseAddress(name) && ['prepare', 'pre-vote'].includes(getKind(message)),
      ),
    );

const getKind = (message): string =>
  message.kind === 'pre-vote' ? message.kind : getMessageCategory(message);

function isElectionTimeout(run, ms): boolean {
  const { election, electionMax } = getTimeouts(toSnapshot(run).protocol, run.world.timerMs);
  return Number(ms) >= election && Number(ms) <= electionMax;
}

export const TIMER_CLAIMS = {
  [`NODE timed out after ${MS}`]: (run, name, ms) =>
    haveCampaigned(run, name) && isElectionTimeout(run, ms),
  [`NODE timed out after ${MS}, and S\\d drew a longer timeout, ${MS}`]: (run, name, ms, other) =>
    haveCampaigned(run, name) && isElectionTimeout(run, other) && Number(other) > Number(ms),
  [`NODE timed out after ${MS}, and S\\d drew ${MS}, but began to wait later`]: (
    run,
    name,
    ms,
    other,
  ) => haveCampaigned(run, name) && isElectionTimeout(run, other) && Number(other) <= Number(ms),
  'NODES timed out (?:almost together|together(?:, after [\\d.]+\\sms)?)(?:, and the highe(?:r|st) ballot won)?':
    haveCampaigned,
  [`NODE timed out after ${MS}, and its last timeout was ${MS}`]: (run, name, first, last) =>
    haveCampaigned(run, name) && first !== last,
  [`NODE timed out after ${MS}, and a (?:usual )?(round trip|request) takes (?:[\\d.]+ to )?${MS}`]:
    (run, _name, ms, what, limit) =>
      Number(ms) <= Number(limit) &&
      (what === 'request' ? [2, 4, 6] : [2]).includes(Number(limit) / run.world.weather.delay[1]),
  [`no ballot can ever finish: the retry timeout \\((?:[\\d.]+ to )?${MS}\\) is shorter than a (?:usual )?round trip \\(.+\\)`]:
    (run, ms) => Number(ms) < 2 * run.world.weather.delay[0],
};
