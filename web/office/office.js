// What people need once they are signed in. The administrators' own pages are in admin/.
import { el } from '../components/elements.js';
import { ActionPage } from './action_page.js';
import { ClubPage } from './club_page.js';
import { RefereePage } from './referee_page.js';
import { SignedInPage } from './signed_in_page.js';

export { homeOf, isOfficial, isReferee, may, me, ownTeam, readRights, usesTransfers } from './catalogue.js';
export { FirstAccountPage, InvitationPage, PasswordForm } from './first_page.js';
export { MailForm } from './mail.js';
export { adminEntries, adminEntryOf } from './navigation.js';
export { texts } from './texts.js';
export { Offers } from './transfers.js';
export { Waiting } from './waiting.js';

/** By the name in the address after division and season. */
const pages = { club: ClubPage, referee: RefereePage, do: ActionPage };

/** The page of a club, of a referee, or of a generated form. */
export const OfficeRoom = ({ where }) => el(SignedInPage, { where, page: pages[where.page] });
