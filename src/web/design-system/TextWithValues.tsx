import { createContext, type ReactNode, useContext } from 'react';
import { Prose } from './Prose.tsx';
import './badges.css';

/** The values that the sentences of a screen may name, where there is no run to ask. */
export const ValueNamesContext = createContext<readonly string[]>([]);

const WORD = String.raw`[\p{L}\p{N}_]`;
/** An operation such as k+=a, or a call such as accept(5, Bob). */
const CODE = [String.raw`${WORD}+\+?=${WORD}+`, String.raw`${WORD}+\([^()]*\)`];
const WHOLE_CODE = new RegExp(`^(?:${CODE.join('|')})$`, 'u');

const escapePattern = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');

interface TextWithValuesProps {
  readonly text: string;
  /** By default, those of `ValueNamesContext`. */
  readonly values?: readonly string[] | undefined;
}

/**
 * Plain text whose values, operations and calls are kept from a browser's translator, so that they
 * read as in the diagrams. They look like the other words.
 */
export function TextWithValues({ text, values }: TextWithValuesProps): ReactNode {
  const ofScreen = useContext(ValueNamesContext);
  // Each new pattern has to be compiled, which is slow, so it names only the values that need it.
  const words = (values ?? ofScreen).filter((value) => value !== '' && !WHOLE_CODE.test(value));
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
