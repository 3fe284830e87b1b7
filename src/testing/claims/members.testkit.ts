import { getSlotFacts } from '#protocols/api/historyVariables';
import { decodeReconfiguration } from '#protocols/shared/reconfiguration';

const toAddress = (name) => Number(name.slice(1));

/**
 * Returns the acceptors and the possible leaders of a slot, computed from the chosen values alone.
 * By default the slot is the first in which nothing is chosen.
 */
export function getMembers({ record, facts, world }, slot?) {
  const { protocol, roles, window } = record.getCurrentRun().run.scenario.cluster;
  const all = world.nodes.map(({ address }) => address);
  if (protocol !== 'pmmc') return { acceptors: all, leaders: all };
  const getChosen = (one) => getSlotFacts(facts, one).chosen[0]?.value;
  let firstOpen = 1;
  while (getChosen(firstOpen) !== undefined) firstOpen++;
  let members = {
    acceptors: roles.acceptors?.map(toAddress) ?? all,
    leaders: roles.leaders?.map(toAddress) ?? all,
  };
  for (let one = 1; one + window <= Number(slot ?? firstOpen); one++)
    members = { ...members, ...decodeReconfiguration(getChosen(one) ?? '') };
  return members;
}

/** Whether these servers include a majority of a slot's acceptors. */
export function isMajority(run, servers, slot?) {
  const { acceptors } = getMembers(run, slot);
  return 2 * acceptors.filter((one) => [...servers].includes(one)).length > acceptors.length;
}
