/** The definition of each term of the glossary. */
export const DEFINITIONS: Readonly<Record<string, string>> = {
  consensus:
    'Getting several servers to agree on one value, even though servers crash and messages are lost or delayed.',
  Paxos:
    'A consensus algorithm. It never lets two values be chosen, and it can make progress while a majority of the servers can communicate.',
  replica:
    'A server that keeps a copy of the data. In PMMC, the role that takes requests and applies commands in log order.',
  'replicated state machine':
    'Replicas that start in the same state and apply the same deterministic commands in the same order, so that they stay identical.',
  Lamport:
    'Leslie Lamport invented Paxos. He described it in The Part-Time Parliament (1998) and Paxos Made Simple (2001).',
  Chubby: 'Google’s lock service. It replicates its data with Paxos.',
  Spanner: 'Google’s distributed database. It replicates each part of its data with Paxos.',
  etcd: 'The key/value store that holds the state of Kubernetes. It uses Raft, not Paxos.',
  diverge: 'Replicas diverge when their copies differ and nothing will bring them back in line.',
  proposer: 'The role that picks a ballot and runs both phases, trying to get a value chosen.',
  acceptor:
    'The role that votes. It remembers the highest ballot it has promised, and the last ballot and value it has accepted.',
  learner: 'The role that finds out which value was chosen and records it as decided.',
  ballot:
    'A unique number for one attempt to get a value chosen. 2.S1 is round 2 of server S1. Ballots are compared by round first, then by server.',
  majority:
    'More than half of the servers, counting crashed ones. Any two majorities share at least one server.',
  'phase 1':
    'The proposer collects promises from a majority. This shuts out lower ballots and reveals any value that may already be chosen.',
  'phase 2': 'The proposer asks the acceptors to accept one value in its ballot.',
  prepare: 'The request of phase 1. It asks an acceptor to promise a ballot.',
  promise:
    'An acceptor’s commitment to reject all lower ballots. The reply that carries it also reports what the acceptor has accepted.',
  accept: 'The request of phase 2. It asks an acceptor to vote for a value in a ballot.',
  accepted:
    'One acceptor has voted for a value in a ballot. It may accept another value later, in a higher ballot.',
  chosen:
    'A majority has accepted the same value in the same ballot (★). This is final, even if no server knows it yet.',
  decided: 'This server knows which value a majority has accepted in one ballot (✓).',
  rejection: 'An acceptor’s “no” to a request, because it has promised a higher ballot.',
  partition: 'A network failure that splits the servers into groups that cannot reach each other.',
  safety:
    'Nothing bad ever happens: for example, two values are never both chosen. Paxos is safe whatever the timing. Its rules protect safety, but a broken rule does not always violate it.',
  adopt:
    'A proposer gives up its own value and proposes the one that the promises report with the highest ballot. PMMC also calls a ballot adopted once a majority has promised it.',
  preempted:
    'A proposer or leader is preempted when a higher ballot makes acceptors reject its own.',
  timeout:
    'Giving up on a reply after a set time. It cannot tell a crashed server from a slow or lost message.',
  livelock:
    'Proposers keep preempting each other. All of them are busy, but no value is ever chosen.',
  backoff:
    'Waiting a random, growing time before the next attempt, so that one proposer can finish undisturbed.',
  liveness:
    'Something good eventually happens: for example, a value is chosen. Paxos needs a majority and a quiet moment for that.',
  log: 'A numbered sequence of operations. Servers that apply the same log in order end up with the same data.',
  instance:
    'One independent run of Paxos, which fills one position of the log. Multi-Paxos calls the position a slot.',
  operation:
    'What a client asks the store to do: Put sets a key, Append adds to its value, and Get reads it.',
  client:
    'A program that sends one request at a time to the servers and retries until it gets a reply.',
  applied:
    'This server has carried out the operation on its copy of the data, after all earlier ones in the log.',
  Start:
    'Start(seq, v), in the MIT lab, begins proposing v in instance seq and returns at once. Another value may win.',
  Status:
    'Status(seq), in the MIT lab, tells whether this server has the instance as decided, pending or forgotten. It sends no messages.',
  hole: 'A position in the log that a server has not decided, before one that it has. Nothing after a hole can be applied.',
  'no-op':
    'An operation that does nothing. It is proposed through Paxos to fill a hole, so a value that may already be chosen there wins instead.',
  retry: 'Trying again after getting no answer. The first attempt may still have taken effect.',
  'at-most-once':
    'A request takes effect no more than once, however often the client retries it and however often it is in the log.',
  'duplicate table':
    'Each client’s latest applied request and its result. A server checks it while applying the log, and skips repeats.',
  linearizable:
    'The store behaves like a single server: each operation seems to take effect at one instant between its request and its reply.',
  'stale read': 'A Get that misses a write which had completed before the Get began.',
  'garbage collection':
    'Freeing the log entries that every server has applied, since nobody can need them again.',
  Done: 'Done(seq), in the MIT lab, says that this server’s application no longer needs any instance up to and including seq.',
  Min: 'One more than the lowest Done value that this server knows, over all servers. It forgets the instances below Min.',
  piggybacking: 'Adding information, such as a Done value, to a message that is being sent anyway.',
  'Multi-Paxos':
    'Paxos for a whole log with a leader, which runs phase 1 once for all slots and then only phase 2 for each command.',
  slot: 'A position in the log. A slot says where a command goes; a ballot says which leader’s attempt it belongs to.',
  leader:
    'A server whose ballot a majority has promised. It proposes commands until it hears of a higher ballot.',
  follower:
    'A server that is not leading. It votes, learns from the leader and watches for its heartbeats.',
  heartbeat:
    'A message that the leader sends regularly to show that it is alive. Followers that miss it for too long start an election.',
  election: 'A server, the candidate, runs phase 1 with a higher ballot in order to become leader.',
  'step down': 'A leader that hears of a higher ballot stops proposing and becomes a follower.',
  'split brain':
    'Two servers both act as leader. Ballots make this harmless, because a majority rejects the older one.',
  takeover:
    'A new leader merges the logs of a majority, proposes the value with the highest ballot in each slot, and fills holes with no-ops.',
  'cycling leaders': 'Leadership passes to another server and then returns, under a higher ballot.',
  'late rejection':
    'A rejection of an old ballot that arrives after the same server leads again. It must not be counted as a vote for the new ballot.',
  PMMC: 'A paper by van Renesse and Altinbuken that describes Multi-Paxos as separate replicas, leaders and acceptors.',
  scout: 'In PMMC, a process that a leader spawns to run phase 1 for one ballot.',
  commander: 'In PMMC, a process that a leader spawns to run phase 2 for one ballot and slot.',
  reconfiguration: 'Changing the set of servers, by a special command that goes through the log.',
  WINDOW:
    'In PMMC, the number of slots after which a reconfiguration takes effect. A replica proposes no further ahead, so it always knows who votes.',
  'two-phase commit':
    'A coordinator commits a transaction only if every participant votes yes. If it crashes after the votes, they stay safe but may have to wait for it.',
  Raft: 'A consensus algorithm for a log. Unlike Multi-Paxos, it elects only a leader that already has every committed command.',
  FLP: 'Fischer, Lynch and Paterson’s result: if delays have no bound and one server may crash, no deterministic consensus algorithm always finishes.',
  snapshot: 'A copy of a server’s state after some slot. It replaces the log up to that slot.',
  'state transfer':
    'Sending a snapshot to a server that is too far behind to catch up from the log.',
  Byzantine:
    'A Byzantine server may do anything, including lie. Paxos does not tolerate one. With unbounded delays, tolerating f of them takes 3f + 1 servers.',
};
