import { heading } from '../components/pieces.js';

export const TeamsPage = () => heading('Teams');
