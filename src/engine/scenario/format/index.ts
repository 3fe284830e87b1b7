export type { BugImpact, CatalogueEntry } from './catalogue';
export { type DecodeScenarioResult, decodeScenario } from './decode';
export type * from './types';
