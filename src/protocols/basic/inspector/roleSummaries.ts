import type { RoleSummary } from '../../shared/roleStatecharts.ts';

export const ROLE_SUMMARIES: Readonly<Record<string, RoleSummary>> = {
  proposer: {
    usualPath: ['idle', 'preparing', 'accepting', 'decided'],
    verbs: {
      'begin a round': 'prepares',
      'send accepts': 'sends accepts',
      'announce the decision': 'decides',
      'lose the round': 'loses its round',
      'stop proposing': 'stops proposing',
    },
    reasons: {
      PROPOSE: 'it has a value to propose',
      RETRY: 'it has no decision yet',
      'completes a majority of promises': 'a majority promised',
      'completes a majority of votes': 'a majority accepted',
      'rules out a majority': 'too many rejected it',
      'note the rejection': 'an acceptor rejected it',
      LEARNED: 'told by its learner',
    },
    routineReasons: {
      'count the promise': 'too few promises so far',
      'count the vote': 'too few votes so far',
      'ignore a late reply': 'the reply is of no use',
      'ignore a second Start': 'it is already proposing',
      'resend the decision': 'a server has not replied',
      'count the ack': 'a server got the decision',
    },
  },
  acceptor: {
    verbs: {
      promise: 'promises',
      accept: 'accepts',
      'reject prepare': 'rejects',
      'reject accept': 'rejects',
    },
    reasons: {
      promise: 'the highest ballot yet',
      accept: 'it has no higher promise',
      'reject prepare': 'the ballot is not higher',
      'reject accept': 'it has a higher promise',
    },
    routineReasons: {},
  },
  learner: {
    reasons: {
      learn: 'told of the decision',
    },
    routineReasons: {
      'ignore the repeat': 'it knew that already',
    },
  },
};
