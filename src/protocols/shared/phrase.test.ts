import { expect, test } from 'vitest';
import { joinPhrases, phrase, renderPhrase, toPhrase } from './phrase.ts';

test('built-in text follows the vocabulary, and user values are unchanged', () => {
  const sentence = phrase`S1 knows that ${'the decision was decided'} is decided in slot ${3}.`;
  expect(renderPhrase(sentence)).toBe(
    'S1 knows that the decision was decided is decided in slot 3.',
  );
  expect(renderPhrase(sentence, 'dslabs')).toBe(
    'S1 knows that the decision was decided is chosen in slot 3.',
  );
  expect(renderPhrase('decided', 'dslabs')).toBe('decided');
});

test.each([
  [
    'A value that a server announces as decided has been chosen.',
    'A value that a server announces as chosen has been majority-accepted.',
  ],
  ['Decided slots are applied', 'Chosen slots are executed'],
  ['A replica applies what was chosen', 'A replica executes what was majority-accepted'],
  [
    'the value is decided, and it tells the other servers',
    'the value is chosen, and it tells the other servers',
  ],
  ['Choose who can still talk to whom.', 'Choose who can still talk to whom.'],
  ['S1 accepts; it has promised nothing higher.', 'S1 accepts; it has promised nothing higher.'],
])('“%s” is “%s” in DSLabs', (ours, theirs) => {
  expect(renderPhrase(toPhrase(ours))).toBe(ours);
  expect(renderPhrase(toPhrase(ours), 'dslabs')).toBe(theirs);
});

test('phrases can be nested', () => {
  const titles = joinPhrases([phrase`“${toPhrase('Decided')}”`, 'x', phrase`applied`]);
  expect(renderPhrase(phrase`Wrong: ${titles}.`, 'dslabs')).toBe('Wrong: “Chosen”, x, executed.');
  expect(renderPhrase(joinPhrases([]))).toBe('');
});
