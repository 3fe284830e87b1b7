/** Downloads the code for the *Details* panel, its tool row, and the grid of panels. */
export const loadDetails = () => import('./details/detailsParts.ts');
