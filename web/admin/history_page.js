export { HistoryPage } from '../office/history_page.js';
