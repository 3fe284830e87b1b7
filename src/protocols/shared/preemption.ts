/** How a leader or candidate reacts to a higher ballot. */
export type PreemptionPolicy =
  /** Follow the ballot's owner (DSLabs). */
  | 'wait'
  /** Rerun phase 1 immediately (PMMC). Two servers can then preempt each other forever. */
  | 'retry'
  /** Rerun phase 1 after a random, growing pause. */
  | 'backoff'
  /**
   * Like `wait`, but a follower runs phase 1 only after a majority confirms that it hears no leader
   * either (Raft's pre-vote). A server that was partitioned then cannot depose a healthy leader.
   */
  | 'pre-vote';
