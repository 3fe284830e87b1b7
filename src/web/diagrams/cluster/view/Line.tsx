import type { CSSProperties } from 'react';
import type { Point } from '#lib/geometry';
import { memoByValue } from '../../../design-system/memoByValue.ts';
import { ValueChip } from '../../../design-system/ValueChip.tsx';
import type { CenteredBox } from '../layout/geometry.ts';
import type { TextLine } from '../types.ts';

const toEm = (length: number): string => `${length.toFixed(2)}em`;

export const getPointStyle = ({ x, y }: Point): CSSProperties => ({ left: toEm(x), top: toEm(y) });

export const getBoxStyle = ({ x, y, width, height }: CenteredBox): CSSProperties => ({
  ...getPointStyle({ x: x - width / 2, y: y - height / 2 }),
  width: toEm(width),
  height: toEm(height),
});

export const getLook = (styleIndex: number | null | undefined): number | 'none' | undefined =>
  styleIndex === null ? 'none' : styleIndex;

/**
 * Returns the `data-look` attribute (the colour style) of the first value among these text parts,
 * or undefined if there is no value.
 */
export function getValueLook(parts: TextLine): ReturnType<typeof getLook> {
  const value = parts.find(({ kind }) => kind === 'value');
  return value && getLook(value.styleIndex ?? null);
}

interface LineProps {
  readonly parts: TextLine;
  readonly tone?: string | undefined;
}

/**
 * Renders one line of text in the cluster diagram, made of words, ballots, value badges and
 * vote-count dots.
 */
export const Line = memoByValue(function Line({ parts, tone }: LineProps) {
  return (
    <span
      className="cluster-line"
      data-tone={tone}
      data-named={parts.some(({ kind }) => kind === 'term') || undefined}
      data-look={tone === 'decided' ? getValueLook(parts) : undefined}
    >
      {parts.map(({ text, kind, styleIndex }, i) => {
        const key = `${i} ${kind}`;
        if (kind === 'strong') return <b key={key}>{text}</b>;
        if (kind === 'value')
          return <ValueChip key={key} text={text} styleIndex={styleIndex ?? null} />;
        if (kind !== 'dots')
          return (
            <span key={key} data-term={kind === 'term' || undefined}>
              {text}
            </span>
          );
        return (
          <span key={key} className="cluster-dots" data-look={getLook(styleIndex)}>
            {[...text].map((dot, place) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: dots have no identity
              <i key={place} data-filled={dot === '●' || undefined} />
            ))}
          </span>
        );
      })}
      {tone === 'overwritten' && (
        <i className="cluster-strike" role="img" aria-label="overwritten" />
      )}
    </span>
  );
});
