// @vitest-environment happy-dom
import { readFileSync } from 'node:fs';
import { act } from 'react';
import { expect, test } from 'vitest';
import {
  getByAccessibleName,
  renderWithSession,
} from '../../../testing/web/services/renderPage.testkit.tsx';
import { CheckScreen } from './CheckScreen.tsx';

const fixture = (name) =>
  new File([readFileSync(`src/coursework/lab-checker/fixtures/${name}`, 'utf8')], name);
const listTexts = (parent, selector) =>
  [...parent.querySelectorAll(selector)].map(({ textContent }) => textContent);

async function check(...files) {
  const { session, page } = await renderWithSession(<CheckScreen />, {}, []);
  await act(() => session.scenarios.openFiles(files));
  const verdict = getByAccessibleName(page, 'Verdict');
  const findButton = (name) =>
    [...verdict.querySelectorAll('button')].find(
      ({ textContent }) => textContent.replace(/\s/g, ' ') === name,
    );
  return { page, verdict, click: (name) => act(async () => findButton(name).click()) };
}

test('a test without messages is listed, beside each test’s own result', async () => {
  const { page, verdict } = await check(fixture('dslabs-test-without-messages.log'));
  expect(listTexts(getByAccessibleName(page, 'Runs'), 'option')).toEqual([
    expect.stringMatching(/Inconclusive.*test failed$/),
    expect.stringMatching(/OK.*test passed$/),
  ]);
  expect(verdict.textContent).toContain('no Paxos message was logged');
});

test('a test’s timeout is quoted, with a next step', async () => {
  const { verdict } = await check(fixture('timeout.jsonl'), fixture('timeout.log'));
  expect(verdict.textContent).toMatch(/test timed out after 10m0s.*Next: .*deadlock/);
});

test.each([
  ['a violation', 'votes-across-ballots.jsonl', 'line 7'],
  ['a cause', 'forget-line.jsonl', 'line 9'],
  ['a note', 'late-promise.jsonl', 'line 4'],
])('a line that %s cites is a link', async (_, name, line) => {
  const { page, click } = await check(fixture(name));
  expect(listTexts(page, 'h3')).not.toContain(line);
  await click(line);
  expect(listTexts(page, 'h3')).toContain(line);
});

test('a cited line that was not understood is quoted on a click', async () => {
  const line = '{"peer":0,"kind":"promise","seq":0,"ballot":-7000}';
  const { verdict, click } = await check(
    new File([`{"kind":"cluster","peers":3}\n${line}\n`], 'paxos.jsonl'),
  );
  expect(verdict.textContent).not.toContain(line);
  await click('line 2');
  expect(verdict.textContent).toContain(line);
});
