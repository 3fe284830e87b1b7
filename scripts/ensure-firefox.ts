// Installs Firefox where apt-get can. It never fails, because the Firefox tests skip without one.
import { installWithApt } from './browser/apt.ts';
import { findFirefox } from './browser/system.ts';

if (!findFirefox()) await installWithApt(['firefox-esr']);
console.log(`Firefox for tests: ${findFirefox() ?? 'none, so its tests are skipped'}`);
