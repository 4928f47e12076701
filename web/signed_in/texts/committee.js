// Texts of the committee roles.
import { translated } from '../../components/language.js';

export const texts = translated('committee', {
  title: 'Committee',
  treasurer: 'Treasurer',
  secretary: 'Competition secretary',
  secretaryFor: names => `Secretary for ${names}`,
  treasurerHelp: 'Manages fees, fines and payments. This role gives no access to players’ details.',
  secretaryHelp: 'Manages results, fixtures, referees and discipline in the competitions that you choose.',
  help: 'Give a treasurer or a competition secretary access to their part of the league.',
  inviteTreasurer: 'Invite treasurer',
  inviteSecretary: 'Invite competition secretary',
  change: 'Change committee role',
  chooseOne: 'Choose at least one competition.',
  becomesViewer:
    'Without a committee role, this account is a viewer and can see players’ names. To end its access, suspend it.'
});
