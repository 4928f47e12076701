// Texts of the Discipline page.
import { translated } from '../../components/language.js';
import { many } from '../../texts/english_grammar.js';

const matches = count => many(count, 'match', 'matches');
const points = count => many(count, 'point');

export const texts = translated('discipline', {
  title: 'Discipline',
  theLeague: 'the league',
  division: 'Division',
  team: 'Team',
  choose: 'Choose…',
  reason: 'Reason',
  toHistory: 'Undo a mistake in History',
  nothing: 'No decisions yet',
  nothingYet: 'Deductions, awarded matches, suspensions, fines and withdrawals will be listed here.',

  points: {
    open: 'Deduct points',
    title: 'Deduct or give points',
    direction: 'Decision',
    deduct: 'Deduct points',
    give: 'Give points',
    count: 'Points',
    done: (team, count) =>
      count < 0 ? `${points(-count)} deducted from ${team}.` : `${points(count)} given to ${team}.`,
    list: 'Points',
    line: (team, count) => (count < 0 ? `${team}: ${points(-count)} deducted` : `${team}: ${points(count)} given`),
    restore: 'Restore points',
    restoreOf: team => `Restore points to ${team}`
  },

  award: {
    open: 'Award a match',
    title: 'Award a match',
    match: 'Match',
    winner: 'Awarded to',
    nobody: 'Neither team: both lose',
    goals: 'Goals for the winner',
    goalsNote: 'The other team gets none. Enter 0 for a walkover without goals.',
    submit: 'Award match',
    done: (match, team) => (team ? `${match} was awarded to ${team}.` : `${match} counts as a defeat for both teams.`),
    list: 'Awarded matches'
  },

  suspension: {
    open: 'Suspend a player',
    title: 'Suspend a player',
    player: 'Player',
    other: 'Another player…',
    name: 'Player’s name',
    count: 'Matches',
    countNote: 'Counted from the team’s next match.',
    submit: 'Suspend player',
    done: (name, count) => `${name} is suspended for ${matches(count)}.`,
    list: 'Suspensions',
    line: (name, team) => `${name}, ${team}`,
    left: (left, all) => `${left} of ${matches(all)} left`,
    lift: 'Lift',
    liftOf: name => `Lift the suspension of ${name}`,
    confirmLift: name => `Lift the suspension of ${name}?`,
    lifted: name => `${name} can play again.`
  },

  rules: {
    help: 'A cup follows its teams’ highest division until you change it here. Next season keeps these rules.',
    noCompetitions: 'No divisions or cups with fixtures yet',
    noCompetitionsHelp: 'You can set suspension rules once a competition has fixtures.',
    toTeams: 'Go to Teams',
    edit: 'Edit',
    editOf: name => `Edit the suspension rules of ${name}`,
    recordCards: 'Record cards',
    off: 'Cards are not recorded',
    steps: 'Suspensions for yellow cards',
    cards: step => `Step ${step}: yellow cards`,
    matches: step => `Step ${step}: matches missed`,
    step: (cards, count) => `${matches(count)} at ${many(cards, 'yellow card')}`,
    stepsNote: 'The last step repeats at the same interval. Changes also apply to cards already shown this season.',
    noSteps: 'No suspensions for yellow cards',
    addStep: 'Add step',
    removeStep: 'Remove last step',
    reset: 'Clear yellow cards after',
    never: 'Never',
    resetNote: 'Suspensions that they have already caused are still served.',
    cleared: round => `Cleared after: ${round}`,
    cupNote: 'A cup that clears yellow cards, or has steps of its own, counts them separately from the league.',
    walkovers: 'A conceded walkover counts towards the team’s suspensions',
    walkoversNote: 'This applies to walkovers that you enter from now on.',
    walkoversCount: 'Conceded walkovers count',
    save: 'Save suspension rules',
    saved: name => `The suspension rules of ${name} have been saved.`
  },

  fine: {
    open: 'Issue a fine',
    title: 'Issue a fine',
    amount: 'Amount',
    currency: 'Currency',
    submit: 'Issue fine',
    done: (team, amount) => `${team} were fined ${amount}.`,
    list: 'Latest fines',
    older: 'Show older fines',
    totals: 'See each club’s balance, including fines for cards, under Money'
  },

  withdrawal: {
    open: 'Withdraw a team',
    title: 'Withdraw a team',
    results: 'Their results so far',
    byRules: share => `Follow the rules: they stand after ${share}% of their matches`,
    struck: 'No longer count',
    stand: 'Stand, and opponents are awarded the remaining matches',
    submit: 'Withdraw team',
    list: 'Withdrawn teams',
    line: stand => (stand ? 'Results stand' : 'Results do not count')
  },

  merger: {
    open: 'Merge two teams',
    title: 'Merge two teams',
    help: 'One team continues with its results and fixtures. The other withdraws.',
    stays: 'Team that continues',
    leaves: 'Team that withdraws',
    name: 'Name of the merged team',
    results: 'Results of the team that withdraws',
    submit: 'Merge teams',
    same: 'Choose two different teams.',
    nameTaken: name => `Another team is called ${name}. Choose another name, or let that team continue.`,
    reason: name => `Merged into ${name}`,
    notRenamed: (team, why) => `${team} has withdrawn, but the other team was not renamed. ${why}`,
    done: (leaving, name) => `${leaving} has withdrawn, and the merged team plays as ${name}.`
  },

  preview: {
    title: 'What will happen',
    withdraws: (team, division) => `${team} withdraws from ${division}.`,
    struck: count => `${many(count, 'result')} will no longer count in the table.`,
    stand: count => `${many(count, 'result')} will stand.`,
    voided: count => `${many(count, 'remaining match', 'remaining matches')} will be void.`,
    unlisted: count => `Nothing has been played yet, so ${matches(count)} will be removed from the fixture list.`,
    awarded: count => `${many(count, 'remaining match', 'remaining matches')} will be awarded to the opponents.`,
    byRules: (played, open) =>
      `They have played ${played} of ${matches(played + open)}. The rules decide whether these results stand.`,
    renamed: (from, to) => `${from} is renamed ${to}, and keeps its results and fixtures.`,
    continues: team => `${team} keeps its results and fixtures.`,
    squads: 'Players stay in their squads. Register them with the merged team afterwards.'
  }
});
