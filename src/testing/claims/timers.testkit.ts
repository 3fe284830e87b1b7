/* What an outcome says of timers. `timersTimeline.test.ts` compares each number with the trace. */

import { getFlaw, getTimeouts } from '#engine/snapshot/timeouts';
import { getMessageCategory } from '#protocols/registry/messages';
import { getProtocolOf } from '#protocols/registry/protocols';
import { parseAddress } from '#simulator/address';

const MS = '([\\d.]+)\\sms';
const RANGE = '([\\d.]+)(?: to [\\d.]+)?\\sms';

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

function isFlaw(run, ms, limitMs): boolean {
  const flaw = getFlaw(toSnapshot(run));
  return flaw?.ms[0] === Number(ms) && flaw.limitMs[0] === Number(limitMs);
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
  'NODES timed out (?:almost together|together, after [\\d.]+\\sms)(?:, and the highe(?:r|st) ballot won)?':
    haveCampaigned,
  [`NODE timed out (?:once|twice|\\d+ times), until its timeout had grown from ${MS} to ${MS}`]: (
    run,
    name,
    first,
    last,
  ) => haveCampaigned(run, name) && Number(first) < Number(last),
  [`(?:one election follows another: |no ballot can ever finish: )?the \\S+ timeout \\(${RANGE}\\) (?:is|can be) shorter than [a-z ]+ \\(${RANGE}\\)`]:
    isFlaw,
};
