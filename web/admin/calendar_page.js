import { heading } from '../components/pieces.js';

export const CalendarPage = () => heading('Calendar');
