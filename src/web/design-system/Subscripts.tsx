import type { ReactNode } from 'react';
import { TextWithValues } from './TextWithValues.tsx';
import './subscripts.css';

/** Writes the variables n_p, n_a and v_a with subscripts. */
export function Subscripts({ text }: { readonly text: string }): ReactNode {
  const parts = [...text.split(/_([ap])\b/).entries()];
  return parts.map(([i, part]) =>
    i % 2 === 0 ? (
      <TextWithValues key={i} text={part} />
    ) : (
      <sub key={i} className="subscript">
        {part}
      </sub>
    ),
  );
}
