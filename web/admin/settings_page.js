import { heading } from '../components/pieces.js';

export const SettingsPage = () => heading('Settings');
