// Texts of Settings.
import { translated } from '../../components/language.js';

export const texts = translated('settings', {
  title: 'Settings',
  theSettings: 'the settings',
  back: 'Back to Settings',
  season: 'This season',
  league: 'League',
  links: {
    calendar: ['Calendar', 'Match days, breaks and scheduling rules'],
    rules: ['Rules', 'Points, tie-breaks and how often teams meet'],
    ages: ['Age limits', 'Who may play in each division and cup'],
    cups: ['Cups', 'Knock-out cups and one-day tournaments'],
    history: ['History', 'See who changed what, and undo mistakes'],
    end: ['End season', 'End all divisions early'],
    rollover: ['Start next season', 'Promotion, relegation and new fixtures'],
    details: ['League details', 'Name, time zone, email sender, wages and transfers'],
    divisions: ['Divisions', 'Names, age groups, promotion and relegation'],
    site: ['Public pages', 'Colours, crest and players’ names'],
    import: ['Import', 'Fixtures and results from a file or a message'],
    join: ['Join another league', 'Bring separate leagues together as divisions'],
    new: ['New league', 'Set up a separate league']
  },

  name: 'League name',
  timeZone: 'Time zone',
  noTimeZone: 'Not set',
  timeZoneHelp: 'Kick-off times are in this time zone.',
  senderName: 'Sender’s name in emails (optional)',
  senderNameHelp:
    'Everyone who gets the league’s emails sees this. The default is the league’s name.',
  senderAddress: 'Sender’s address (optional)',
  senderAddressHelp:
    'Everyone who gets the league’s emails sees this. The default is the server’s address.',
  usesWages: 'Players are paid wages',
  usesTransfers: 'Clubs transfer players',
  saved: 'Settings saved.',

  divisionName: 'Division name',
  moveUp: 'Move up the list',
  removeDivision: 'Remove division',
  divisionsSaved: 'Divisions saved.',
  addDivision: 'Add a division',
  add: 'Add division',
  added: name => `${name} added. Add its teams now, or fill it when you start the next season.`,
  addTeams: 'Add teams'
});
