import type { ComponentType } from 'react';
import type { FigureName } from '#engine/scenario/course/types';
import { LabLayers } from '../../../diagrams/layers/view/LabLayers.tsx';
import type { FigureProps } from './figureProps.ts';
import { FIXED_FIGURES } from './fixed/fixedFigures.tsx';
import { ArgumentFigure } from './proof/ArgumentFigure.tsx';
import { CasesFigure } from './proof/CasesFigure.tsx';
import { ChosenFigure, InductionFigure, NotChosenFigure } from './proof/MajorityFigure.tsx';

/**
 * The component for each prepared figure that a slide can name. Each fills the box that it is
 * given, both on screen and in thumbnails.
 */
export const FIGURES: Readonly<Record<FigureName, ComponentType<FigureProps>>> = {
  ...FIXED_FIGURES,
  'proof-cases': CasesFigure,
  'proof-chosen': ChosenFigure,
  'proof-induction': InductionFigure,
  'proof-not-chosen': NotChosenFigure,
  'proof-argument': ArgumentFigure,
  'lab-layers': LabLayers,
};
