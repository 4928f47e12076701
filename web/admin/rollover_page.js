import { heading } from '../components/pieces.js';

export const RolloverPage = () => heading('Rollover');
