/** The panel and the row of Details, and the grid that can show their parts. */
export const loadDetails = () => import('./details/detailsParts.ts');
