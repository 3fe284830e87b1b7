// Builds the page for the browser tests, as `npm start` would.
import { buildPage } from '../build/build.ts';

await buildPage('start');
