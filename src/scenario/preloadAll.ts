// Import this to register everything that the page loads on demand. Used by the CLI, workers and
// tests.
import '../cluster/loadAll';
import * as checks from '../check/properties/all';
import { LAZY_CHECKS } from '../check/properties/lookup';

LAZY_CHECKS.provide(checks);
