// The administrators' pages. They are loaded together, when the first of them is opened.
import { el } from '../../components/elements.js';
import { administers } from '../../signed_in/committee.js';
import { SignedInPage } from '../../signed_in/signed_in_page.js';
import { AppointmentsPage } from '../../referees/appointments_page.js';
import { CalendarPage } from '../../calendar/calendar_page.js';
import { CupsPage } from '../../cups/admin/cups_page.js';
import { DisciplinePage } from '../../discipline/discipline_page.js';
import { EntriesPage, WaitingApplications } from '../../entries/admin/entries_page.js';
import { HistoryPage } from '../../history/history_page.js';
import { JoinPage } from '../../joining/join_page.js';
import { PartNotice } from '../../signed_in/large_league.js';
import { DeletionBanner } from '../../settings/league_deletion.js';
import { LeaguesPage } from '../../quotas/leagues_page.js';
import { MoneyPage } from '../../money/money_page.js';
import { MorePage } from './more_page.js';
import { needsDivision } from './needs_division.js';
import { needsSeason } from '../no_season_page.js';
import { NewTournamentPage } from '../../cups/admin/tournament_start.js';
import { NoticesPage } from '../../notices/admin/notice_board.js';
import { PeoplePage } from '../../people/people_page.js';
import { PitchPage } from '../../results/pitch_page.js';
import { RemovedSeason } from '../../rollover/undo_page.js';
import { RetentionBanner } from '../../people/retention.js';
import { RolloverPage } from '../../rollover/rollover_page.js';
import { RulesPage } from '../../rules/rules_page.js';
import { SchedulePage } from '../../fixtures/schedule_page.js';
import { SettingsPage } from '../../settings/settings_page.js';
import { SetupPage } from '../../setup/setup_page.js';
import { SitePage } from '../../settings/site_page.js';
import { TeamsPage } from '../../teams/teams_page.js';
import { StoppedWebhooks } from '../../webhooks/webhooks_page.js';
import { WeekPage } from '../../results/week_page.js';

export { MatchAdmin } from '../../results/match_menu.js';
export { NoticeBoard } from '../../notices/admin/notice_board.js';

/** A page about all divisions, which in a large league shows only some. */
const ofAll = page => properties => [el(PartNotice, properties), el(page, properties)];

const weekNotices = [RetentionBanner, WaitingApplications, StoppedWebhooks];

const WeekWithNotices = ({ where }) =>
  el(WeekPage, { where, notices: administers(where) && weekNotices.map(x => el(x, { where })) });

/** By the name in the address after division and season; app.js lists the same names. */
const pages = {
  weekend: ofAll(WeekWithNotices),
  appointments: ofAll(AppointmentsPage),
  schedule: ofAll(SchedulePage),
  teams: ofAll(TeamsPage),
  cups: ofAll(CupsPage),
  pitches: PitchPage,
  entries: EntriesPage,
  people: PeoplePage,
  notices: NoticesPage,
  discipline: ofAll(DisciplinePage),
  money: MoneyPage,
  settings: needsDivision(SettingsPage, 'end'),
  history: HistoryPage,
  office: MorePage,
  calendar: CalendarPage,
  rollover: needsDivision(RolloverPage),
  rules: needsSeason(RulesPage),
  join: needsDivision(JoinPage),
  site: SitePage
};

/** Addresses of earlier releases. */
const formerNames = { accounts: 'people', mend: 'schedule' };

const Banners = properties => [el(DeletionBanner, properties), el(RemovedSeason, properties)];

/** The pages that belong to no league. */
const serverPage = where =>
  where.page === 'leagues'
    ? el(SignedInPage, { where, page: LeaguesPage })
    : el(where.page === 'tournament' ? NewTournamentPage : SetupPage, {});

/** The page at an address, or why it cannot be shown. */
export const AdminPage = ({ where }) =>
  where.area === 'office'
    ? serverPage(where)
    : el(SignedInPage, {
        where,
        page: pages[formerNames[where.page] ?? where.page],
        banner: Banners,
        isForAdmins: true
      });
