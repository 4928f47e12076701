// The rules of a division.
import { heading } from '../components/pieces.js';

export const RulesPage = () => heading('Rules');
