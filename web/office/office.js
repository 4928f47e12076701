// What people need once they are signed in. The administrators' own pages are in admin/.
import { el } from '../components/elements.js';
import { loadStyle } from '../components/load_style.js';
import { ClubPage } from '../club/club_page.js';
import { DuePage } from '../club/due_page.js';
import { RefereePage } from '../club/referee_page.js';
import { ActionPage } from './action_page.js';
import { SignedInPage } from './signed_in_page.js';

export { dueEntry, ownLeague, rolesIn } from '../club/roles.js';
export { OwnAccountDeletion } from './account_deletion.js';
export { isOfficial, may, me, readRights, usesTransfers } from './catalogue.js';
export { FirstAccountPage, InvitationPage, PasswordForm } from './first_page.js';
export { MailForm } from './mail.js';
export { adminEntries, adminEntryOf } from './navigation.js';
export { texts } from './texts.js';
export { Offers } from './transfers.js';
export { Waiting } from './waiting.js';

loadStyle('/page/club/club.css');

/** By the name in the address, after any division and season. */
const pages = { due: DuePage, club: ClubPage, referee: RefereePage, do: ActionPage };

/** The to-do list, or the page of a club, of a referee or of a generated form. */
export const OfficeRoom = ({ where }) => el(SignedInPage, { where, page: pages[where.page] });
