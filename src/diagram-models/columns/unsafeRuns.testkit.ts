import { range } from 'd3-array';
import { keyedHash, randomIntBetween } from '../../lib/random';
import { getProtocol } from '../../protocols/registry';
import { openRun } from '../../session/facts/clicks.testkit';

/** Two clients race under one bug or none, while messages are dropped and held, and servers lose their disks. */
export function playUnsafeRun(protocol, seed, onStop, peers = seed % 4 === 3 ? 5 : 3) {
  let draws = 0;
  const pick = (list) =>
    list[randomIntBetween(keyedHash(protocol, seed, draws++), 0, list.length - 1)];
  const run = openRun({ protocol, peers, clerks: 2 });
  const getWorld = () => run.state().snapshot.world;
  const servers = getWorld().nodes.map(({ address }) => address);
  const bugs = getProtocol(protocol).bugs.flatMap(({ rules }) => rules);
  if (seed % 3 !== 0) run.act({ type: 'rules', broken: [pick(bugs).id] });

  function disturb() {
    const node = pick(servers);
    const kind = pick(['messages', 'messages', 'disk', 'disk', 'partition']);
    if (kind === 'messages')
      for (const { id } of getWorld().wires) {
        const type = pick(['drop', 'hold', null]);
        if (type) run.act({ type, wire: id });
      }
    else if (kind === 'disk') {
      run.act({ type: 'crash', node, storage: pick(['kept', 'kept', 'lost']) });
      run.act({ type: 'restart', node, storage: pick(['kept', 'lost']) });
    } else if (getWorld().cuts.length > 0) run.act({ type: 'heal' });
    else if (peers > 1)
      run.act({ type: 'partition', groups: [[node], servers.filter((one) => one !== node)] });
  }

  for (const round of range(6)) {
    const client = round % 2;
    if (!getWorld().clerks[client].state.context.operation) run.call(client, 'put', `${round}`);
    run.step(pick([1, 4, 8, 16]));
    disturb();
    run.step(pick([0, 6, 30]));
    onStop(run.source());
    if (round % 2 === 1)
      for (const { id } of getWorld().held) run.act({ type: 'release', wire: id });
  }
  run.step(60);
  onStop(run.source());
}
