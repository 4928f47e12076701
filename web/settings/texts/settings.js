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
    suspensions: ['Suspension rules', 'Yellow cards and walkovers in each division and cup'],
    ages: ['Age limits', 'Who may play in each division and cup'],
    cups: ['Cups', 'Knock-out cups and one-day tournaments'],
    history: ['History', 'See who changed what, and undo mistakes'],
    end: ['End season', 'End all divisions early'],
    rollover: ['Start next season', 'Promotion, relegation and new fixtures'],
    undo: ['Undo the start of this season', 'Go back to last season, while no match has been played'],
    details: ['League details', 'Name, time zone, email sender, wages and transfers'],
    divisions: ['Divisions', 'Names, age groups, promotion and relegation'],
    site: ['Public pages', 'What visitors see, colours and crest'],
    import: ['Import', 'Fixtures and results from a file or a message'],
    join: ['Add another league', 'Make a separate league a division of this one'],
    new: ['New league', 'Set up a separate league'],
    usage: ['Usage and quotas', 'How much your league can store and send on this server'],
    webhooks: ['Webhooks', 'Send results and other changes to a website'],
    retention: ['Data retention', 'Erase people automatically after they leave'],
    data: ['Download data', 'Keep a copy, or move the league to another server'],
    delete: ['Delete league', 'Permanently delete the league after 30 days']
  },

  deletion: {
    whatGoes: name =>
      `Deleting ${name} permanently removes all of its divisions, cups, seasons, teams, players and accounts.`,
    keepCopy: 'Download the league’s data first if you may need it again.',
    gracePeriod:
      'The league keeps working for 30 days. During that time, any of its administrators can cancel the deletion.',
    typeName: name => `To confirm, type the league’s name: ${name}`,
    wrongName: name => `The name does not match. Type “${name}” to delete this league.`,
    submit: 'Delete league in 30 days',
    due: date => `This league will be deleted on ${date}`,
    untilThen: account => `${account ? `Requested by ${account}. ` : ''}The league keeps working until then.`,
    cancel: 'Cancel deletion'
  },

  name: 'League name',
  timeZone: 'Time zone',
  noTimeZone: 'Not set',
  timeZoneHelp: 'Kick-off times are in this time zone.',
  senderName: 'Sender’s name in emails (optional)',
  senderNameHelp: 'Everyone who gets the league’s emails sees this. The default is the league’s name.',
  senderAddress: 'Sender’s address (optional)',
  senderAddressHelp: 'Everyone who gets the league’s emails sees this. The default is the server’s address.',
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
