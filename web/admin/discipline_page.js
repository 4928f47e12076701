import { heading } from '../components/pieces.js';

export const DisciplinePage = () => heading('Discipline');
