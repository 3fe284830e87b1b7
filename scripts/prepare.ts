// npm runs this before packing, after `npm install`, and when installing from a git URL.
// The build is skipped for `npm ci`, because in a checkout each command builds what it needs.
import { buildCommands, buildPage } from './build/build.ts';

if (process.env.npm_command !== 'ci') {
  await buildPage();
  await buildCommands();
}
