// A small DSLabs solution on a lossy network, and the log that the framework writes for it. As in
// most solutions, a leader promises and votes for itself without a message, a reply carries its
// acceptor's ballot, a no-op is null, and followers copy entries from heartbeats.

export type PlantedBug = 'ignores-votes' | 'small-quorum' | 'stale-report' | 'fills-without-asking';

interface Ballot {
  readonly round: number;
  readonly owner: number;
}

interface Cell {
  readonly ballot: Ballot;
  readonly command: string;
  readonly isChosen: boolean;
}

type Log = Map<number, Cell>;

type Message = { readonly ballot: Ballot } & (
  | { readonly type: 'P1a' }
  | { readonly type: 'P1b' | 'Heartbeat'; readonly log: Log }
  | { readonly type: 'P2a' | 'Decision'; readonly slot: number; readonly command: string }
  | { readonly type: 'P2b'; readonly slot: number }
);

const compare = (a: Ballot, b: Ballot): number => a.round - b.round || a.owner - b.owner;
const printBallot = ({ round, owner }: Ballot): string =>
  `Ballot(round=${round}, owner=server${owner})`;

function print(message: Message): string {
  const printCell = ([slot, { ballot, command, isChosen }]: [number, Cell]) =>
    `${slot}=Cell(ballot=${printBallot(ballot)}, status=${isChosen ? 'CHOSEN' : 'ACCEPTED'}, command=${command})`;
  const fields = [
    message.type !== 'Decision' && `ballot=${printBallot(message.ballot)}`,
    'slot' in message && `slot=${message.slot}`,
    'command' in message && `command=${message.command}`,
    'log' in message && `log={${[...message.log].map(printCell).join(', ')}}`,
  ];
  return `${message.type}(${fields.filter(Boolean).join(', ')})`;
}

const WORDS = ['oak', 'elm', 'ash', 'fir', 'yew'];

export function runDslabsSolution(seed: number, bug?: PlantedBug, turns = 70): string {
  let state = seed + 1;
  function random(below: number): number {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  }
  const size = seed % 3 === 0 ? 5 : 3;
  const majority = (size + 1) / 2;
  const servers = Array.from({ length: size }, (_, i) => ({
    id: i + 1,
    ballot: { round: 0, owner: 1 },
    log: new Map() as Log,
    firstVotes: new Map() as Log,
    promises: new Map<number, Log>(),
    votes: new Map<number, Set<number>>(),
    isLeader: false,
  }));
  type Server = (typeof servers)[number];
  const lines = [`TEST ${seed + 1}: Takeovers [RUN] (10pts)`];
  const network: { from: number; to: number; message: Message }[] = [];
  let commands = 0;

  function write(level: string, text: string): void {
    const time = `14:20:31.${String(lines.length).padStart(4, '0')}00000`;
    lines.push(`[${level}] [2026-04-07 ${time}] [dslabs.framework.Node] ${text}`);
  }

  function send({ id: from }: Server, message: Message, receiver?: number): void {
    const all = receiver ? [receiver] : servers.map(({ id }) => id).filter((id) => id !== from);
    const names = all.map((id) => `server${id}`).join(', ');
    write(
      'FINEST ',
      `MessageSend(server${from} -> ${receiver ? names : `[${names}]`}, ${print(message)})`,
    );
    for (const to of all) if (random(10) > 1) network.push({ from, to, message });
  }

  function store(server: Server, slot: number, cell: Cell): void {
    const known = server.log.get(slot);
    if (!known) server.firstVotes.set(slot, { ...cell, isChosen: false });
    if (!known?.isChosen && (!known || cell.isChosen || compare(cell.ballot, known.ballot) >= 0))
      server.log.set(slot, cell);
  }

  function propose(server: Server, slot: number, command: string): void {
    const { ballot } = server;
    store(server, slot, { ballot, command, isChosen: false });
    server.votes.set(slot, new Set([server.id]));
    send(server, { type: 'P2a', ballot, slot, command });
  }

  function lead(server: Server): void {
    server.isLeader = true;
    if (bug !== 'ignores-votes')
      for (const log of server.promises.values())
        for (const [slot, cell] of log) store(server, slot, cell);
    for (let slot = 1; slot <= Math.max(0, ...server.log.keys()); slot++) {
      const cell = server.log.get(slot);
      if (cell?.isChosen) continue;
      if (bug !== 'fills-without-asking') propose(server, slot, cell?.command ?? 'null');
      else store(server, slot, { ballot: server.ballot, command: 'null', isChosen: true });
    }
  }

  function adopt(server: Server, ballot: Ballot): void {
    if (compare(ballot, server.ballot) > 0)
      Object.assign(server, { ballot, isLeader: false, promises: new Map(), votes: new Map() });
  }

  function receive(server: Server, from: number, message: Message): void {
    if (message.type !== 'Decision') adopt(server, message.ballot);
    const { ballot } = server;
    const isCurrent = compare(message.ballot, ballot) === 0;
    switch (message.type) {
      case 'P1a': {
        const log = new Map(bug === 'stale-report' ? server.firstVotes : server.log);
        send(server, { type: 'P1b', ballot, log }, from);
        return;
      }
      case 'P1b':
        if (!isCurrent || ballot.owner !== server.id || server.isLeader) return;
        server.promises.set(from, message.log);
        if (server.promises.size + 1 >= (bug === 'small-quorum' ? 2 : majority)) lead(server);
        return;
      case 'P2a':
        if (isCurrent) store(server, message.slot, { ...message, isChosen: false });
        // A reply carries the acceptor's current ballot. If that ballot's owner sent the stale
        // request, it would mistake the reply for a vote, so it gets none.
        if (isCurrent || ballot.owner !== from)
          send(server, { type: 'P2b', ballot, slot: message.slot }, from);
        return;
      case 'P2b': {
        const votes = isCurrent ? server.votes.get(message.slot) : undefined;
        if (!votes || votes.has(from) || votes.add(from).size !== majority) return;
        const cell = { ...(server.log.get(message.slot) as Cell), isChosen: true };
        store(server, message.slot, cell);
        if (random(2)) send(server, { ...cell, type: 'Decision', slot: message.slot });
        return;
      }
      case 'Decision':
        store(server, message.slot, { ...message, isChosen: true });
        return;
      case 'Heartbeat':
        if (isCurrent) for (const [slot, cell] of message.log) store(server, slot, cell);
    }
  }

  for (let turn = 0; turn < turns; turn++) {
    const server = servers[random(size)] as Server;
    const leader = servers.find(({ isLeader }) => isLeader);
    const action = random(20);
    if (action === 0 || (!leader && network.length === 0)) {
      adopt(server, { round: server.ballot.round + 1, owner: server.id });
      send(server, { type: 'P1a', ballot: server.ballot });
    } else if (leader && action < 4) {
      const value = `${WORDS[commands % WORDS.length]}${commands++}`;
      propose(
        leader,
        Math.max(0, ...leader.log.keys()) + 1,
        `KVStore.Put(key=tree, value=${value})`,
      );
    } else if (leader && action === 4)
      send(leader, { type: 'Heartbeat', ballot: leader.ballot, log: new Map(leader.log) });
    else
      for (const { from, to, message } of network.splice(random(network.length), 1)) {
        write('FINER  ', `MessageReceive(server${from} -> server${to}, ${print(message)})`);
        receive(servers[to - 1] as Server, from, message);
      }
  }
  return `${lines.join('\n')}\n...PASS (0.1s)\n`;
}
