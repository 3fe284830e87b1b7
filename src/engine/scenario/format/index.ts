export type { BugImpact, CatalogueEntry } from './catalogue.ts';
export { type DecodeScenarioResult, decodeScenario } from './decode.ts';
export type * from './types.ts';
