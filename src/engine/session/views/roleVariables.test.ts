import { expect, test } from 'vitest';
import { getProtocolLabels } from '../../snapshot/protocolLabels.ts';
import { DEFAULT_PREFERENCES } from '../state/preferences.ts';
import { describeRoleVariables } from './roleVariables.ts';

const first = { round: 1, server: 1 };
const second = { round: 2, server: 3 };
const vote = { ballot: first, value: 'x' };

test.each([
  [{ promised: null, accepted: null }, null],
  [{ promised: first, accepted: null }, 'promised 1.S1'],
  [{ promised: first, accepted: vote }, 'promised 1.S1, accepted x'],
  [{ promised: second, accepted: vote }, 'promised 2.S3, accepted x in 1.S1'],
  [{ promised: null, accepted: vote }, 'promised nothing, accepted x in 1.S1'],
  [{ promised: second, accepted: null, gone: 'forgotten' }, null],
])('an acceptor with %j says %j', (server, expected) => {
  const labels = getProtocolLabels('basic', DEFAULT_PREFERENCES.words);
  expect(describeRoleVariables('acceptor', server, labels)).toBe(expected);
});
