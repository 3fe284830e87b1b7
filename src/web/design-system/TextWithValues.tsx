import { createContext, type ReactNode, useContext } from 'react';
import { Prose } from './Prose.tsx';
import './badges.css';

/**
 * The value names that a screen's sentences may mention, for screens that have no run to get them
 * from. `TextWithValues` protects these names from browser translation.
 */
export const ValueNamesContext = createContext<readonly string[]>([]);

const WORD = String.raw`[\p{L}\p{N}_]`;
/**
 * Regular expressions for code in a sentence: an operation such as k+=a, or a call such as
 * accept(5, Bob).
 */
const CODE = [String.raw`${WORD}+\+?=${WORD}+`, String.raw`${WORD}+\([^()]*\)`];
const WHOLE_CODE = new RegExp(`^(?:${CODE.join('|')})$`, 'u');

const escapePattern = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');

interface TextWithValuesProps {
  readonly text: string;
  /**
   * The value names to protect from browser translation. They default to those in
   * `ValueNamesContext`.
   */
  readonly values?: readonly string[] | undefined;
}

/**
 * Renders plain text, and protects the values, operations and calls in it from browser translation,
 * so that they still match the diagrams. They are styled like the surrounding words.
 */
export function TextWithValues({ text, values }: TextWithValuesProps): ReactNode {
  const ofScreen = useContext(ValueNamesContext);
  // Compiling a new regular expression is slow, so leave out the values that the text does not
  // contain, and those that `CODE` already matches.
  const words = (values ?? ofScreen).filter(
    (value) => value !== '' && text.includes(value) && !WHOLE_CODE.test(value),
  );
  const longestFirst = words.toSorted((a, b) => b.length - a.length);
  const names = [...CODE, ...longestFirst.map(escapePattern)].join('|');
  const pieces = text.split(new RegExp(`(?<!${WORD})(${names})(?!${WORD})`, 'u'));
  return <Prose parts={pieces.map((piece, i) => (i % 2 === 0 ? piece : renderName(piece)))} />;
}

const renderName = (name: string): ReactNode => (
  <var className="value-name" translate="no">
    {name}
  </var>
);
