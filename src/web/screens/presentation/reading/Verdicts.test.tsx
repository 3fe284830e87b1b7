// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { renderWithSession } from '../../../../testing/web/services/renderPage.testkit.tsx';
import { ChoiceVerdict, SkippedVerdict } from './Verdicts.tsx';

const QUESTION = {
  step: 0,
  question: 'How many must accept?',
  options: ['One', 'Two', 'All'],
  answer: 1,
  because: 'Two are a majority.',
  reasons: ['One can be missed.', '', ''],
};

async function read(verdict) {
  const { page } = await renderWithSession(verdict, {}, []);
  const paragraphs = [...page.querySelectorAll('p')].map(({ textContent }) => textContent.trim());
  return [page.querySelector('.verdict-box').dataset.kind, ...paragraphs];
}

test.each([
  ['the right option', 1, ['right', 'Right. You chose “Two”.', 'Two are a majority.']],
  [
    'a wrong option with its own reason',
    0,
    ['wrong', 'Not quite. You chose “One”. One can be missed. Answer: Two.'],
  ],
  [
    'a wrong option without one',
    2,
    ['wrong', 'Not quite. You chose “All”. Answer: Two.', 'Two are a majority.'],
  ],
])('the verdict on %s', async (_, chosen, expected) => {
  expect(await read(<ChoiceVerdict question={QUESTION} chosen={chosen} />)).toEqual(expected);
});

test.each([
  [true, ['shown', 'How many must accept? Answer: Two.', 'Two are a majority.']],
  [false, ['shown', 'How many must accept? Answer: Two.']],
])('a skipped question is neither right nor wrong (reason: %s)', async (showsReason, expected) => {
  const verdict = <SkippedVerdict question={QUESTION} showsReason={showsReason} />;
  expect(await read(verdict)).toEqual(expected);
});

test('an answer that gives its own reason has only one colon', async () => {
  const question = { ...QUESTION, options: ['One', 'Two: they overlap'] };
  const [, text] = await read(<SkippedVerdict question={question} showsReason={false} />);
  expect(text).toBe('How many must accept? Answer: Two (they overlap).');
});
