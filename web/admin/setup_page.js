import { heading } from '../components/pieces.js';

export const SetupPage = () => heading('Setup');
