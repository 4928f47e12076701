// Invites visitors to create a league, on servers that allow it.
import { holder } from '../components/account.js';
import { read } from '../components/data.js';
import { p } from '../components/elements.js';
import { card, linkButton } from '../components/pieces.js';
import { texts } from './texts/sign_up.js';

export const signUpOffer = () =>
  !holder() &&
  read('/v1/first-account').data?.sign_up &&
  card(texts.offer, p({}, texts.offerHelp), linkButton(texts.title, '#/sign-up'));
