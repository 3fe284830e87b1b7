import type { QuizQuestion } from '../session/questions';

/**
 * Whether marking a value as chosen would answer the question being asked: an option names the
 * value, and neither the question nor an option speaks of it as chosen.
 * @param label the value as it is drawn
 */
export function revealsAnswer(question: QuizQuestion | null, label: string): boolean {
  if (!question) return false;
  const toWords = (text: string) => ` ${text.toLowerCase().replace(/[\s*,.:;?]+/g, ' ')} `;
  const names = (text: string, word = label) => toWords(text).includes(toWords(word));
  return (
    question.options.some((text) => names(text)) &&
    ![question.question, ...question.options].some((text) => names(text) && names(text, 'chosen'))
  );
}
