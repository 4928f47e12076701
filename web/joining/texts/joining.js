// Texts about joining leagues, and about making a league public.
import { translated } from '../../components/language.js';

export const texts = translated('joining', {
  title: 'Join leagues',
  theLeague: 'the league',
  intro: name =>
    `If another league was set up separately, you can make it a division of ${name}. Its results and web addresses stay the same.`,
  consequences: [
    'The administrators of each league can work in both.',
    'A team that has already moved from one league to the other loses its old registration.',
    'When the next season starts, its teams move across with their squads, money and accounts.',
    'From then on, the stricter of the two leagues’ privacy settings applies to all divisions.',
    'You can separate the leagues again until the next season starts.'
  ],
  add: 'Add a league as a division',
  league: 'League',
  choose: 'Choose a league',
  noneLeft: 'There is no other league on this server.',
  signInHelp: 'To show that you administer the other league, enter its administrator’s details.',
  userName: 'User name in the other league',
  userNameExample: 'league/name',
  password: 'Password',
  next: 'Continue',
  noOtherLeague: 'This account does not administer another league.',
  leagueName: 'Name of the combined league',
  leagueOf: place => `${place} League`,
  clubs: 'Clubs with several teams',
  clubsNotSaved: 'Some clubs could not be saved. Add them under Teams, Clubs.',
  name: 'Division name',
  upper: 'Position in the league',
  below: name => `Below ${name}`,
  noPromotion: 'No promotion or relegation',
  up: 'Teams going up',
  down: 'Teams coming down',
  tier: 'Tier (1 is the highest)',
  age_group: 'Age group (optional)',
  join: 'Join leagues',
  joined: (divisions, league) => `${league} now includes ${divisions}.`,
  joinedLeagues: 'Joined leagues',
  separate: 'Separate',
  separateLeague: name => `Separate ${name}`,
  confirmSeparate: name =>
    `Make ${name} a separate league again? The administrators of each league will lose access to the other.`,
  separated: name => `${name} is a separate league again.`,
  visibility: {
    title: 'Public pages',
    theSetting: 'the setting',
    label: 'Anyone can see tables, fixtures and results',
    public: 'This league is public.',
    private: 'This league is private. Only people with an account can see it.',
    mixed: names => `Only some divisions are public. Private: ${names.join(', ')}.`,
    makePrivate: 'Make all private',
    address: 'Address to share',
    copy: 'Copy address',
    copied: 'Copied',
    names: 'Choose whether players’ names are shown'
  }
});
