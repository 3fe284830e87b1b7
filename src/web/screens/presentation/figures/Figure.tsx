import type { ReactNode } from 'react';
import { VALUE_NAMES } from '#coursework/practice/series';
import type { FigureName } from '#engine/scenario/course/types';
import { ValueNamesContext } from '../../../design-system/TextWithValues.tsx';
import type { FigureProps } from './figureProps.ts';
import { FIGURES } from './registry.ts';
import './figure.css';

export function Figure({ name, ...props }: FigureProps & { readonly name: FigureName }): ReactNode {
  const Content = FIGURES[name];
  return (
    <div className="fixed-figure" data-figure={name}>
      <ValueNamesContext value={VALUE_NAMES}>
        <Content {...props} />
      </ValueNamesContext>
    </div>
  );
}
