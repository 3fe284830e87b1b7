import type { ReactNode } from 'react';
import type { FigureName } from '#engine/scenario/course/types';
import type { FigureProps } from './figureProps';
import { FIGURES } from './registry';
import './figure.css';

export function Figure({ name, ...props }: FigureProps & { readonly name: FigureName }): ReactNode {
  const Content = FIGURES[name];
  return (
    <div className="fixed-figure" data-figure={name}>
      <Content {...props} />
    </div>
  );
}
