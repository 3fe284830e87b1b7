// The script of the manual's static pages, which gives them the fonts and the theme of the app.
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '../../design-system/theme.css';
import './manual.css';
import { browserPreferenceStorage } from '../../services/browser.ts';
import { applyStartTheme } from '../first-picture/applyStartTheme.ts';

applyStartTheme({ preferences: browserPreferenceStorage.load() });
