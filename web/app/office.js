// What people need once they are signed in. The administrators' own pages are listed in admin/pages.js.
import { el } from '../components/elements.js';
import { loadStyle } from '../components/load_style.js';
import { ClubPage } from '../officials/club_page.js';
import { DuePage } from '../officials/due_page.js';
import { RefereePage } from '../officials/referee_page.js';
import { StatementPage } from '../money/statement_page.js';
import { ActionPage } from '../forms/action_page.js';
import { SignedInPage } from '../signed_in/signed_in_page.js';

export { RefereeOutcome } from '../officials/referee_outcome.js';
export { SharedPhone } from '../officials/shared_phone.js';
export { ownEntries } from '../officials/menu_entries.js';
export { ownLeague, rolesIn } from '../officials/roles.js';
export { managedLeague, workPage } from '../officials/work_page.js';
export { OwnAccountDeletion } from '../accounts/account_deletion.js';
export { isOfficial, may, me, readRights, usesTransfers } from '../signed_in/catalogue.js';
export { FirstAccountPage, InvitationPage, PasswordForm } from '../accounts/first_page.js';
export { committeePages, managesMatches } from '../signed_in/committee.js';
export { roleNames } from '../accounts/role_names.js';
export { SecondFactorCard } from '../components/second_factor.js';
export { MailForm } from '../accounts/mail.js';
export { adminEntries, adminEntryOf, committeeEntries, withPublicLinks } from './admin/navigation.js';
export { texts } from '../signed_in/texts/office.js';
export { Offers } from '../money/transfers.js';
export { ParentLinks } from '../parents/share_card.js';
export { SuspensionBanner } from '../quotas/suspension_banner.js';
export { Waiting } from '../signed_in/waiting.js';

loadStyle('/page/officials/club.css');

/** By the name in the address, after any division and season. */
const pages = { due: DuePage, club: ClubPage, referee: RefereePage, statement: StatementPage, do: ActionPage };

/** The to-do list, or the page of a club, of a referee or of a generated form. */
export const OfficeRoom = ({ where }) => el(SignedInPage, { where, page: pages[where.page] });
