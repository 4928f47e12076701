// The API's types. tools/page-types.mjs generates this file from /openapi.json; do not edit it.
declare namespace Api {
    type Accepted = {
        flow: string;
        id: string;
        warnings: string[];
    };
    type AccountDetails = {
        account: string;
        active: boolean;
        contact: string;
        duties: string[];
        invitation: string | number;
        language: string;
        league: string;
        locks: PasswordLock[];
        mail: string;
        name: string;
        notices: string[];
        role: "ROLE_UNSPECIFIED" | "LEAGUE_ADMINISTRATOR" | "TEAM_OWNER" | "SPONSOR" | "VIEWER" | "OPERATOR";
        second_factor: SecondFactorStatus;
        sponsors: string[];
        suspended: boolean;
        teams: string[];
        without_mail: ("MAIL_KIND_UNSPECIFIED" | "INVITATIONS" | "LOST_PASSWORDS" | "MOVED_MATCHES" | "MISSING_RESULTS" | "WEEKLY_SHEET" | "APPOINTMENTS" | "CHANGE_REQUESTS" | "UNCONFIRMED_REPORTS" | "DISPUTED_REPORTS" | "OFFERS" | "SUSPENSIONS" | "ADMIN_TASKS" | "NOTICES" | "PAYMENT_REMINDERS")[];
    };
    type AccountMatches = {
        competitions: AccountMatches_Competition[];
        suspended_offers: AccountMatches_SuspendedOffer[];
    };
    type AccountMatches_Competition = {
        goals: Goals;
        list: FixtureList;
        refereed: RefereeMatches;
        squads: AccountMatches_Squad[];
        teams: AccountMatches_Team[];
    };
    type AccountMatches_Squad = {
        players: LinedPlayer[];
        team: string;
    };
    type AccountMatches_SuspendedOffer = {
        left: number;
        proposal: string;
    };
    type AccountMatches_Team = {
        desk: Desk;
        team: string;
    };
    type Accounts = {
        accounts: AccountDetails[];
        next: string | null;
    };
    type Adjustment = {
        cause: "LEAGUE_DECISION" | "SPLIT_HALVING";
        date: string;
        points: number;
        reason: string;
        team: string;
    };
    type AgeLimits = {
        cut_off: string;
        over: number;
        under: number;
    };
    type AgreedChange = {
        leaves: boolean;
        name: string;
        team: string;
    };
    type AlertCancellation = {
        removed: boolean;
    };
    type AlertKey = {
        key: string;
    };
    type AlertReceipt = {
        receipt: string;
        renewal: string;
    };
    type AlertRequest = {
        auth: string;
        endpoint: string;
        key: string;
        language: string;
        p256dh: string;
        pyramid: string;
        renewal: string;
        team: string;
    };
    type Aliases = {
        league: string;
        teams: TeamNames[];
    };
    type Appearances = {
        matches: number;
        name: string;
        player: string;
        team: string;
    };
    type Applicant = {
        contact: string;
        language: string;
        mail: string;
        name: string;
        text: string;
    };
    type ApplicationLink = {
        code: string;
    };
    type ApplicationRequest = {
        club_name: string;
        contact: string;
        language: string;
        mail: string;
        name: string;
        stadium: string;
        team_name: string;
        text: string;
    };
    type Appointment = {
        account: string;
        name: string;
        number: number;
        reason: string;
        state: "APPOINTED" | "ACCEPTED" | "REFUSED";
        warnings: Clash[];
    };
    type Availabilities = {
        referees: Availability[];
    };
    type Availability = {
        account: string;
        revision: number;
        unavailable: UnavailableDates[];
    };
    type BankMatches = {
        columns: string[];
        lines: BankMatches_Line[];
        notes: BankMatches_Note[];
        question: "NO_QUESTION" | "DATE_ORDER" | "COLUMNS";
    };
    type BankMatches_Line = {
        amount: Money;
        bank_line: string;
        date: string;
        document: string;
        line: number;
        outcome: "UNMATCHED" | "BY_REFERENCE" | "BY_NAME" | "BY_AMOUNT" | "RECORDED" | "POSSIBLY_RECORDED" | "MORE_THAN_OWED" | "OTHER_NAME" | "REVERSED" | "PARTLY_RECORDED" | "BY_SPELLING";
        reversal: string;
        team: string;
        teams: string[];
        text: string;
        unrecorded: Money;
    };
    type BankMatches_Note = {
        phrase: string;
        text: string;
    };
    type BankPreview = {
        amount_column: number;
        currency: string;
        date_column: number;
        date_order: string;
        file: string;
        pyramid: string;
    };
    type Bonus = {
        goals: number;
        kind: "NO_BONUS" | "GOALS_SCORED" | "WINNING_MARGIN" | "NARROW_DEFEAT" | "CLEAN_SHEET";
        points: number;
    };
    type Calendar = {
        closed: DateRange[];
        cup_dates: DateRange[];
        days: MatchDay[];
        division_days: Calendar_DivisionDays[];
        end: string;
        match_minutes: number;
        midweek: MatchDay[];
        revision: number;
        rules: SchedulingRule[];
        start: string;
    };
    type Calendar_DivisionDays = {
        days: MatchDay[];
        league: string;
    };
    type Card = {
        id: number;
        kind: "YELLOW" | "SECOND_YELLOW" | "RED";
        minute: number;
        name: string;
        player: string;
        team: string;
    };
    type CarriedTeam = {
        team: string;
        to_league: string;
        to_team: string;
    };
    type CarriedTeams = {
        teams: CarriedTeam[];
    };
    type ChangedMatch = {
        after: Fixture;
        before: Fixture;
        league: string;
    };
    type ChangedMatches = {
        change: number;
        matches: ChangedMatch[];
        warnings: Clash[];
    };
    type Changes = {
        changed: number;
        matches: Fixture[];
        phrase: string;
        season: string;
        text: string;
        warnings: Clash[];
    };
    type Clash = {
        date: string;
        kind: "NO_CLASH" | "PITCH_CLASH" | "TEAM_CLASH" | "REFEREE_CLASH" | "GROUND_CLOSED" | "DATE_CLOSED" | "REFEREE_UNAVAILABLE";
        matches: Clash_Match[];
        phrase: string;
        subject: string;
        text: string;
    };
    type Clash_Match = {
        away_name: string;
        home_name: string;
        league: string;
        league_name: string;
        number: number;
        time: string;
    };
    type ClosedDays = {
        from: string;
        pitch: string;
        reason: string;
        times: ClosureTimes;
        to: string;
    };
    type ClosedGround = {
        days: ClosedDays[];
        team: string;
    };
    type ClosedYear = {
        archived: number;
        date: string;
    };
    type ClosureTimes = {
        from_time: string;
        weekdays: number[];
    };
    type Club = {
        club: string;
        name: string;
        officials: string[];
        revision: number;
        teams: string[];
    };
    type ClubBalance = {
        balance: string | number;
        due: string;
        name: string;
        overdue: string | number;
        reference: string;
        reminded: string;
        team: string;
        teams: DirectoryTeam[];
    };
    type ClubBalances = {
        closed_years: string[];
        clubs: ClubBalance[];
        currencies: string[];
        currencies_to_check: string[];
        currency: string;
        date: string;
        needs_opening: boolean;
        proposed: ClubBalances_Proposal[];
        settings: MoneySettings;
    };
    type ClubBalances_Proposal = {
        amount: Money;
        fine: number;
        name: string;
        phrase: string;
        text: string;
    };
    type ClubReport = {
        goals: Goal[];
        note: string;
        reported_ms: string | number;
        score: Score;
    };
    type ClubStatement = {
        bank_details: string;
        closed_until: string;
        club: ClubBalance;
        currencies: string[];
        currency: string;
        date: string;
        earlier: ClubStatement_Line[];
        letterheads: Letterhead[];
        lines: ClubStatement_Line[];
        opening: string | number;
        payment_link: string;
    };
    type ClubStatement_Line = {
        amount: string | number;
        balance: string | number;
        batch_size: number;
        entry: MoneyEntry;
        is_extract: boolean;
        other_parts: MoneyEntry_Part[];
        phrase: string;
        text: string;
        unpaid: string | number;
    };
    type Clubs = {
        clubs: Club[];
    };
    type ClusterActors = {
        actors: {
            address: string;
            handled: number;
            idle_ms: number;
            kind: string;
            mailbox: number;
            node: number;
            partition: number;
            passive: boolean;
            position: number;
            restarts: number;
            state: string;
        }[];
        missing_partitions: number[];
        next: string | null;
        unreached: number[];
    };
    type ClusterDeadLetters = {
        dead_letters: {
            attempts: number;
            command: string;
            deadline_ms: number;
            error: string;
            flow: string;
            from: string;
            id: string;
            message: string;
            to: string;
        }[];
        next: string | null;
    };
    type ClusterFlows = {
        counts: {
            [key: string]: {
                completed: number;
                lost_a_step: number;
                overdue: number;
                running: number;
            };
        };
        flows: {
            began_ms: number;
            deadline_ms: number;
            ended_ms: number;
            flow: string;
            handled: number;
            id: string;
            lost: {
                dead_letter: string;
                message: string;
                to: string;
            }[];
            message: string;
            parts: string[];
            state: string;
            waits_for: {
                causation: string;
                dead_letter: string;
                deadline_ms: number;
                from: string;
                id: string;
                message: string;
                to: string;
                unanswered: boolean;
                workflow: boolean;
            }[];
        }[];
        next: string | null;
        warning: string;
    };
    type ClusterHistory = {
        first: number;
        last: number;
        records: {
            correlation: string;
            dead_letter: string;
            events: number;
            facts: {
                [key: string]: any;
            }[];
            from: string;
            handled_ms: number;
            message: string;
            position: number;
        }[];
    };
    type ClusterNodes = {
        known: number[];
        leader_zone: string;
        nodes: {
            address: string;
            catching_up: boolean;
            connected: number[];
            counters: {
                [key: string]: number;
            };
            disk_bytes: number;
            load_permille: number;
            memory_bytes: number;
            node: number;
            relayed: number[];
            replicas: {
                applied_index: number;
                commit_index: number;
                failure: string;
                first_index: number;
                installing: boolean;
                last_index: number;
                leader: number;
                log_bytes: number;
                partition: number;
                role: string;
                standbys: number[];
                term: number;
                voters: number[];
            }[];
            roles: string[];
            state: string;
            troubles: {
                kind: string;
                text: string;
            }[];
            unhealthy: string;
            uptime_ms: number;
            version: string;
            zone: string;
        }[];
        not_reached: {
            catching_up: boolean;
            node: number;
            troubles: {
                kind: string;
                text: string;
            }[];
            zone: string;
        }[];
        zone_warnings: {
            partitions: number[];
            text: string;
            zone: string;
        }[];
    };
    type ClusterPartitions = {
        partitions: {
            lag: number;
            last_snapshot: number;
            leader: number | null;
            load_move: {
                from: number;
                from_load: number;
                moved: string;
                partition_load: number;
                reason: string;
                replaced: number | null;
                time_ms: number;
                to: number;
                to_load: number;
            } | null;
            partition: number;
            pin: {
                node: number;
                reason: string | null;
                state: string;
                yielding: boolean;
            } | null;
            replicas: {
                [key: string]: {
                    applied_index: number;
                    commit_index: number;
                    failure: string;
                    first_index: number;
                    installing: boolean;
                    last_index: number;
                    leader: number;
                    log_bytes: number;
                    partition: number;
                    role: string;
                    standbys: number[];
                    term: number;
                    voters: number[];
                };
            };
            silent: number[];
        }[];
    };
    type ClusterState = {
        address: string;
        node: number;
        partition: number;
        passive: boolean;
        position: number;
        state: {
            [key: string]: any;
        };
        steps: {
            began_ms: number;
            compensation: boolean;
            ended_ms: number;
            error: string;
            kind: string;
            message: string;
            number: number;
            state: string;
            to: string;
        }[];
        steps_error: string;
        timers: {
            due_ms: number;
            name: string;
        }[];
        workflow: {
            parent: string;
            problem: string;
            reruns: number;
            stage: string;
        };
    };
    type ClusterSupervisors = {
        demo: {
            gateway_node: number;
        };
        nodes: {
            failures: number;
            last_failures: {
                address: string;
                cause: string;
                has_restarted: boolean;
                partition: number;
                replayed_records: number;
                snapshot_position: number;
                time_ms: number;
            }[];
            node: number;
            partitions: {
                entity_restarts: number;
                kinds: {
                    active: number;
                    kind: string;
                    restarts: number;
                }[];
                partition: number;
                restarts: number;
                running: boolean;
                up_ms: number;
            }[];
        }[];
        unreached: number[];
    };
    type ClusterTop = {
        group: string;
        is_approximate: boolean;
        matching_rows: number;
        missing_partitions: number[];
        rows: {
            actors: number;
            handler_ms_per_second: number;
            mailbox: number;
            messages_per_second: number;
            name: string;
            nodes: number[];
            partitions: number[];
            restarts: number;
            state_bytes: number | null;
        }[];
        sort: string;
        total: {
            actors: number;
            handler_ms_per_second: number;
            mailbox: number;
            messages_per_second: number;
            nodes: number[];
            partitions: number[];
            restarts: number;
            state_bytes: number | null;
        };
        unreached: number[];
    };
    type ClusterViews = {
        views: {
            entities: number;
            name: string;
            pending: number;
            percent_held: number;
            problems: string[];
            rows: number;
            stage: string;
            unreadable: number;
        }[];
    };
    type ClusterWorkflows = {
        effects_error: string;
        incomplete: boolean;
        next: string | null;
        total: number;
        workflows: {
            address: string;
            began_ms: number;
            ended_ms: number;
            parent: string;
            problem: string;
            reruns: number;
            stage: string;
            steps: number;
            waiting: number;
            waits_for: {
                began_ms: number;
                compensation: boolean;
                ended_ms: number;
                error: string;
                kind: string;
                message: string;
                number: number;
                state: string;
                to: string;
            }[];
        }[];
    };
    type Committed = {
        id: string;
        warnings: string[];
    };
    type CompetitionDisclosure = {
        league: string;
        players: string;
        published: "NOT_CHOSEN" | "FIXTURES_AND_RESULTS" | "FIXTURES_ONLY" | "NOT_PUBLISHED";
    };
    type Consent = {
        agrees: boolean;
        reason: string;
        request: number;
        team: string;
    };
    type Crest = {
        image: string;
    };
    type CronReport = {
        awaits_upgrade: boolean;
        schedules: CronReport_Entry[];
    };
    type CronReport_Entry = {
        cron: string;
        message: string;
        skips_missed: boolean;
        status: CronStatus;
        time_zone: string;
    };
    type CronStatus = {
        last_run_ms: string | number;
        name: string;
        next_run_ms: string | number;
        pending: number;
        problem: string;
        runs: string | number;
    };
    type Cup = {
        complete: boolean;
        format: CupFormat;
        league: string;
        league_name: string;
        matches: Fixture[];
        not_kept_apart: CupMeeting[];
        phrase: string;
        plate_winner: string;
        positions: CupPosition[];
        revision: number;
        runner_up: string;
        season: string;
        stages: CupStage[];
        teams: TeamRef[];
        text: string;
        third: string;
        warnings: Clash[];
        winner: string;
        withdrawn: Withdrawal[];
    };
    type CupDraw = {
        groups: Group[];
        league: string;
        matches: Fixture[];
        preview: boolean;
        season: string;
        seed: string | number;
        stage: number;
        ties: CupDraw_Pairing[];
    };
    type CupDraw_Pairing = {
        away: string;
        home: string;
    };
    type CupForecast = {
        league_name: string;
        rounds: string[];
        runs: number;
        season: string;
        seed: string | number;
        teams: CupForecast_Team[];
    };
    type CupForecast_Team = {
        eliminated: boolean;
        name: string;
        reached: number;
        reaches: number[];
        team: string;
        wins: number;
    };
    type CupFormat = {
        draw: "DRAW_EACH_ROUND" | "DRAWN_BRACKET" | "SEEDED_BRACKET" | "RESEEDED";
        every_place: boolean;
        final_rules: TieRules;
        keep_apart: Group[];
        keep_apart_until: number;
        places: number;
        plate: boolean;
        plate_first_match_only: boolean;
        preliminary_round: boolean;
        rounds: CupRound[];
        rules: TieRules;
        third_place: boolean;
        tournament: Tournament;
    };
    type CupGroup = {
        complete: boolean;
        matches: Fixture[];
        name: string;
        qualified: string[];
        table: Standing[];
        teams: CupSide[];
    };
    type CupMeeting = {
        phrase: string;
        stage: number;
        teams: string[];
        text: string;
    };
    type CupPosition = {
        name: string;
        position: number;
        team: string;
    };
    type CupRound = {
        dates: string[];
        entrants: string[];
        ground: string;
        ground_id: string;
        groups: GroupRules;
        name: string;
        order: string[];
        reinstated: string[];
        rules: TieRules;
        section: "MAIN_DRAW" | "THIRD_PLACE" | "PLATE" | "PLACES";
        ties: number;
        time: string;
    };
    type CupSetup = {
        draws: RecordedDraw[];
        format: CupFormat;
        revision: number;
    };
    type CupSide = {
        candidates: string[];
        from: number;
        from_stage: number;
        name: string;
        phrase: string;
        position: number;
        source: "ENTRANT" | "WINNER_OF_TIE" | "LOSER_OF_TIE" | "GROUP_POSITION" | "BEST_PLACED" | "UNDRAWN";
        team: string;
        vacant: boolean;
    };
    type CupStage = {
        best_placed: Standing[];
        byes: CupSide[];
        complete: boolean;
        drawn: boolean;
        groups: CupGroup[];
        name: string;
        phrase: string;
        planned: Fixture[];
        ready_to_draw: boolean;
        section: "MAIN_DRAW" | "THIRD_PLACE" | "PLATE" | "PLACES";
        seed: string | number;
        stage: number;
        teams: CupSide[];
        ties: CupTie[];
    };
    type CupTie = {
        aggregate: Score;
        away: CupSide;
        decided: "UNDECIDED" | "ON_GOALS" | "ON_AWAY_GOALS" | "ON_PENALTIES" | "BY_AWARD" | "UNOPPOSED";
        first_place: number;
        home: CupSide;
        last_place: number;
        matches: Fixture[];
        number: number;
        winner: string;
    };
    type CupTiedPlayer = {
        date: string;
        player: string;
        team: string;
    };
    type DateRange = {
        end: string;
        reason: string;
        start: string;
        times: ClosureTimes;
    };
    type Decider = {
        loser: string;
        winner: string;
    };
    type DecisionConsequences = {
        asks_access: boolean;
        asks_results: boolean;
        asks_when: boolean;
        end_access: boolean;
        fees: DecisionConsequences_Fee[];
        last_season: string;
        notes: DecisionConsequences_Note[];
        plan: DecisionPlan;
        results_stand: boolean;
    };
    type DecisionConsequences_Fee = {
        amount: Money;
        entry: number;
        reduction: string | number;
        team: string;
        title: string;
        unpaid: string | number;
    };
    type DecisionConsequences_Note = {
        area: "COMPETITIONS" | "PROMOTION" | "ENTRIES" | "MONEY" | "PEOPLE" | "CLUBS";
        is_warning: boolean;
        phrase: string;
        text: string;
    };
    type DecisionPlan = {
        from_next_season: boolean;
        kind: "WITHDRAWS" | "FOLDS" | "EXPELLED" | "MERGES" | "ENTRY_CANCELLED";
        name: string;
        other_name: string;
        reason: string;
        steps: DecisionStep[];
        team: string;
    };
    type DecisionStep = {
        agreement: DecisionStep_NextSeason;
        balance: DecisionStep_Balance;
        club_move: DecisionStep_ClubMove;
        club_removal: DecisionStep_ClubRemoval;
        credit: DecisionStep_Credit;
        cup_place: DecisionStep_CupPlace;
        entry: DecisionStep_Entry;
        official: OfficialChange;
        registration: DecisionStep_Registration;
        renaming: DecisionStep_Renaming;
        rollover: DecisionStep_Rollover;
        undoes: boolean;
        withdrawal: DecisionStep_Withdrawal;
    };
    type DecisionStep_Balance = {
        team: string;
        to_team: string;
    };
    type DecisionStep_ClubMove = {
        club: string;
        from_club: string;
        officials: string[];
        teams: string[];
    };
    type DecisionStep_ClubRemoval = {
        club: string;
        name: string;
        teams: string[];
    };
    type DecisionStep_Credit = {
        amount: Money;
        credit_note: number;
        entry: number;
        team: string;
    };
    type DecisionStep_CupPlace = {
        format: CupFormat;
        league: string;
        listed: TeamRef;
        revision: number;
        season: string;
        team: string;
    };
    type DecisionStep_Entry = {
        form: number;
        team: string;
    };
    type DecisionStep_NextSeason = {
        change: AgreedChange;
        league: string;
        season: string;
    };
    type DecisionStep_Registration = {
        league: string;
        season: string;
        team: string;
    };
    type DecisionStep_Renaming = {
        club: string;
        earlier_name: string;
        league: string;
        name: string;
        team: string;
    };
    type DecisionStep_Rollover = {
        fingerprint: string;
        season: string;
    };
    type DecisionStep_Withdrawal = {
        date: string;
        league: string;
        reinstatement: TeamReinstate;
        results_stand: boolean;
        season: string;
        team: string;
    };
    type Deduction = {
        points: number;
        team: string;
    };
    type Desk = {
        ages: PlayerAge[];
        appointments: Appointment[];
        closed: ClosedGround[];
        consents: Consent[];
        cup_tied: CupTiedPlayer[];
        declined: Appointment[];
        league: string;
        line_ups: LineUp[];
        live_logs: LiveLog[];
        opponent_line_ups: LineUp[];
        registrations: Registration[];
        reports: ReportedMatch[];
        rules: DeskRules;
        scorer_differences: ScorerDifference[];
        season: string;
        sheets: MatchSheet[];
        suspensions: Suspension[];
    };
    type DeskRules = {
        age_limits: AgeLimits;
        cards: boolean;
        conceded_walkovers_serve: boolean;
        late_result_days: number;
        late_result_fine: Money;
        line_ups: boolean;
        one_report_hours: number;
        propose_fines: boolean;
        red_card_fine: Money;
        red_card_matches: number;
        referees: boolean;
        refuse_barred: boolean;
        registration: boolean;
        suspension_scope: "ALL_COMPETITIONS" | "RED_CARDS_IN_ALL" | "EACH_COMPETITION";
        walkover_fine: Money;
        yellow_card_fine: Money;
        yellow_card_reset: YellowCardReset;
        yellow_card_steps: YellowCardSteps;
        yellow_cards: number;
    };
    type DifferentPeople = {
        other: string;
        person: string;
    };
    type DirectoryTeam = {
        awaits_season: boolean;
        club: string;
        club_name: string;
        guest: boolean;
        league: string;
        left: boolean;
        name: string;
        team: string;
    };
    type Disclosure = {
        audience: "BY_FRONT" | "OWN_ACCOUNTS" | "ALL_ACCOUNTS" | "EVERYBODY";
        competitions: CompetitionDisclosure[];
        opened: ("NOT_CONFIDENTIAL" | "WAGES" | "DATES_OF_BIRTH" | "FINANCES")[];
    };
    type Division = {
        age_group: string;
        cup: boolean;
        former_keys: string[];
        league: string;
        name: string;
        promotion: PromotionPath;
        relegated_total: number;
        tier: number;
    };
    type DivisionChanges = {
        league: string;
        matches: MatchChange[];
    };
    type DivisionFixtures = {
        fixtures: Fixture[];
        league: string;
        meetings: number;
    };
    type DocumentHeading = {
        club: string;
        club_name: string;
        letterhead: number;
        opponents: string;
    };
    type DocumentNumbers = {
        adjustment: number;
        invoice: number;
        receipt: number;
    };
    type Draft = {
        contradiction: Draft_Rule[];
        list: FixtureListGenerate;
        playable: boolean;
        report: string;
        unmet: Draft_UnmetRule[];
    };
    type Draft_Rule = {
        line: number;
        must: boolean;
        wish: string;
    };
    type Draft_UnmetRule = {
        instead: Draft_Rule[];
        line: number;
        matches: number[];
        must: boolean;
        wish: string;
    };
    type DraftRequest = {
        calendar: Calendar;
        divisions: DraftRequest_Entry[];
        grounds: Ground[];
        new_league: boolean;
        pyramid: string;
        season: string;
        seed: string | number;
    };
    type DraftRequest_Entry = {
        league: string;
        meetings: number;
        name: string;
        present_ids: {
            [key: string]: string;
        };
        teams: TeamRef[];
    };
    type DuplicatePair = {
        first: DuplicatePlayer;
        second: DuplicatePlayer;
    };
    type DuplicatePlayer = {
        date_of_birth: string;
        has_left: boolean;
        name: string;
        player: string;
        team: string;
        team_name: string;
    };
    type Duplicates = {
        has_more: boolean;
        pairs: DuplicatePair[];
    };
    type DurableSubscription = {
        acknowledged_ms: number;
        complete: boolean;
        created_ms: number;
        filter: {
            [key: string]: string;
        };
        lag: number;
        name: string;
        owner: string;
        position: number;
        tenant: string;
    };
    type DurableSubscriptions = {
        subscriptions: DurableSubscription[];
    };
    type EarlierRejection = {
        reason: string;
        team: string;
    };
    type Edition = {
        edition: string;
    };
    type EffectsReport = {
        calls: EffectsReport_Call[];
        effects: EffectsReport_Summary[];
        missing_partitions: number[];
        next: string;
        retried: number;
    };
    type EffectsReport_Call = {
        attempts: number;
        called_ms: string | number;
        effect: string;
        error: string;
        flow: string;
        id: string;
        idempotency_key: string;
        node: string;
        retry_in_ms: string | number;
        state: string;
        waits_for_rate: boolean;
    };
    type EffectsReport_Summary = {
        effect: string;
        failing: number;
        held: number;
        paused: boolean;
        paused_by_restore: boolean;
        pending: number;
        running: number;
        waiting_for_rate: number;
    };
    type EnteredTeam = {
        application: string;
        cancelled: boolean;
        form: number;
        name: string;
        payment: "NO_FEE" | "UNPAID" | "PART_PAID" | "PAID";
        team: string;
        unpaid: Money;
    };
    type EntryApplication = {
        applicant: Applicant;
        application: string;
        club_name: string;
        clubs: string[];
        confirmed_ms: string | number;
        expires_ms: string | number;
        form: number;
        outcome: EntryOutcome;
        pyramid: string;
        reason: string;
        stadium: string;
        stage: "UNCONFIRMED" | "PENDING" | "WAITING" | "UNFINISHED" | "APPROVED" | "REJECTED" | "WITHDRAWN" | "EXPIRED" | "CANCELLED";
        team_name: string;
        title: string;
    };
    type EntryForm = {
        form: number;
        open: boolean;
        taken: number;
        terms: EntryTerms;
        time_zone: string;
        waiting: number;
    };
    type EntryForms = {
        forms: EntryForm[];
        sends_email: boolean;
    };
    type EntryOutcome = {
        club: string;
        fee: Money;
        invited: boolean;
        league: string;
        needs_matches: boolean;
        team: string;
    };
    type EntryOverview = {
        applications: EntryApplication[];
        forms: EntryForm[];
        sends_email: boolean;
        teams: EnteredTeam[];
    };
    type EntryTerms = {
        capacity: number;
        fee: Money;
        kind: "NEXT_SEASON" | "THIS_SEASON" | "CUP" | "RENEWAL";
        last_day: string;
        league: string;
        season: string;
        text: string;
        title: string;
        waiting_list: number;
    };
    type EventPage = {
        complete: boolean;
        events: {
            data: {
                [key: string]: any;
            };
            datacontenttype: string;
            id: string;
            sequence: string;
            source: string;
            specversion: string;
            subject: string;
            time: string;
            type: string;
        }[];
        lag: number;
        position: number;
    };
    type FactorCode = {
        code: string;
    };
    type FactorConfirmation = {
        confirmation: string;
        expires_ms: number;
    };
    type FairPlay = {
        points: number;
        team: string;
    };
    type FineCause = {
        date: string;
        league: string;
        number: number;
        offence: "CARDS" | "WALKOVER" | "LATE_RESULT";
        other_team: string;
        proposed: boolean;
        reissued: boolean;
        ruling: number;
        season: string;
    };
    type FirstAccount = {
        account: string;
        code: string;
        name: string;
        password: string;
    };
    type FirstAccountState = {
        mail: boolean;
        open: boolean;
        sign_up: boolean;
    };
    type Fixture = {
        abandoned_on: string;
        away: string;
        cause: "NO_CAUSE" | "TEAM_WITHDREW" | "SEASON_ENDED" | "TEAMS_MERGED" | "FEWER_MEETINGS" | "TEAM_MOVED" | "BRACKET_CHANGED";
        cause_team: string;
        date: string;
        decider: boolean;
        former_score: Score;
        ground: string;
        ground_id: string;
        group: number;
        home: string;
        leg: number;
        listed: string;
        listed_slot: MatchSlot;
        number: number;
        pitch: string;
        play_off: boolean;
        postponed_from: string;
        reason: string;
        reversed: boolean;
        revision: number;
        round: string;
        score: Score;
        stage: number;
        state: "SCHEDULED" | "POSTPONED" | "PLAYED" | "AWARDED" | "ABANDONED" | "VOID" | "REMOVED";
        tie: number;
        time: string;
        warnings: Clash[];
    };
    type FixtureAdd = {
        away: string;
        date: string;
        decider: boolean;
        ground: string;
        ground_id: string;
        home: string;
        league: string;
        pitch: string;
        reason: string;
        round: string;
        season: string;
        time: string;
    };
    type FixtureList = {
        complete: boolean;
        cup: CupSetup;
        fixtures: Fixture[];
        league: string;
        league_name: string;
        next_season: string;
        promotion: PromotionMarks;
        requests: FixtureRequest[];
        rules: SeasonRules;
        season: string;
        teams: TeamRef[];
    };
    type FixtureListGenerate = {
        create_only: boolean;
        end: string;
        fixtures: Fixture[];
        league: string;
        league_name: string;
        rules: SeasonRules;
        season: string;
        seed: string | number;
        start: string;
        teams: TeamRef[];
    };
    type FixtureRemove = {
        league: string;
        number: number;
        reason: string;
        season: string;
    };
    type FixtureRequest = {
        answer: string;
        date: string;
        ground: string;
        number: number;
        postponed: boolean;
        reason: string;
        request: number;
        state: "OPEN" | "GRANTED" | "DECLINED";
        team: string;
        time: string;
        warnings: Clash[];
    };
    type FixtureUpdate = {
        away: string;
        date: string;
        ground: string;
        ground_id: string;
        home: string;
        league: string;
        number: number;
        pitch: string;
        postponed: boolean;
        reason: string;
        revision: number;
        round: string;
        season: string;
        time: string;
    };
    type Flow = {
        began_ms: number;
        deadline_ms: number;
        ended_ms: number;
        handled: number;
        id: string;
        lost: {
            dead_letter: string;
            message: string;
            to: string;
        }[];
        message: string;
        parts: string[];
        state: "completed" | "running" | "overdue";
        steps: {
            at: string;
            cause: number;
            dead_letter: string;
            from: string;
            handled_ms: number;
            message: string;
            node: string;
        }[];
        waits_for: {
            dead_letter: string;
            message: string;
            to: string;
            workflow: boolean;
        }[];
    };
    type Forecast = {
        league: string;
        matches: number;
        played: number;
        runs: number;
        season: string;
        seed: string | number;
        teams: Forecast_Team[];
        too_few_results: boolean;
        until: string;
        upcoming: Forecast_Match[];
    };
    type Forecast_Chance = {
        probability: number;
        proved: string;
    };
    type Forecast_Chances = {
        champion: Forecast_Chance;
        promoted: Forecast_Chance;
        promotion_play_off: Forecast_Chance;
        relegated: Forecast_Chance;
        relegation_play_off: Forecast_Chance;
    };
    type Forecast_LikelyScore = {
        probability: number;
        score: string;
    };
    type Forecast_Match = {
        away: string;
        away_goals: number;
        away_stake: Forecast_Stake;
        away_win: number;
        date: string;
        draw: number;
        home: string;
        home_goals: number;
        home_stake: Forecast_Stake;
        home_win: number;
        likeliest: Forecast_LikelyScore[];
        round: number;
    };
    type Forecast_Stake = {
        after_defeat: number;
        after_win: number;
        what: string;
    };
    type Forecast_Team = {
        chances: Forecast_Chances;
        expected_points: number;
        high_points: number;
        low_points: number;
        places: number[];
        played: number;
        points: number;
        position: number;
        team: string;
    };
    type ForecastQuality = {
        baselines: ForecastQuality_Baselines;
        calibration: ForecastQuality_Calibration[];
        log_loss: number;
        matches: number;
        rps: number;
        seasons: ForecastQuality_Season[];
    };
    type ForecastQuality_Baselines = {
        plain_fit: ForecastQuality_Score;
        same_odds: ForecastQuality_Score;
        table: ForecastQuality_Score;
    };
    type ForecastQuality_Calibration = {
        cases: number;
        happened: number;
        said: number;
    };
    type ForecastQuality_Score = {
        log_loss: number;
        rps: number;
    };
    type ForecastQuality_Season = {
        forecast: ForecastQuality_Score;
        league: string;
        matches: number;
        plain_fit: ForecastQuality_Score;
        same_odds: ForecastQuality_Score;
        season: string;
        table: ForecastQuality_Score;
    };
    type FormerPlayer = {
        player: Player;
        season: string;
        transfer: string;
    };
    type Goal = {
        minute: number;
        own_goal: boolean;
        penalty: boolean;
        player: string;
        team: string;
    };
    type Goals = {
        matches: Goals_Match[];
    };
    type Goals_Match = {
        goals: Goal[];
        number: number;
    };
    type Ground = {
        address: string;
        closed: DateRange[];
        closed_pitches: PitchClosure[];
        ground_id: string;
        name: string;
        pitches: string[];
        revision: number;
        teams: string[];
    };
    type Grounds = {
        grounds: Ground[];
    };
    type Group = {
        name: string;
        teams: string[];
    };
    type GroupRules = {
        advance: number;
        best_placed: number;
        count: number;
        meetings: number;
    };
    type HiddenPerson = {
        name: string;
        person: number;
        player: string;
        team: string;
    };
    type History = {
        entries: History_Entry[];
        next: number | null;
    };
    type History_End = {
        how: string;
        reason: string;
    };
    type History_Entry = {
        account: string;
        adjustment: Adjustment;
        at_ms: number;
        changed: number;
        duplicate: string;
        ended: History_End;
        fixtures: History_Match[];
        former_goals: Goal[];
        from: string;
        import: History_File;
        message: string;
        position: number;
        reason: string;
        rules_changed: boolean;
        withdrawal: Withdrawal;
    };
    type History_File = {
        file: string;
        id: string;
        undone: boolean;
    };
    type History_Match = {
        after: Fixture | null;
        before: Fixture | null;
    };
    type HistoryEntry = {
        account: string;
        account_name: string;
        changed: number;
        detail_phrases: string[];
        details: string[];
        from: string;
        id: string;
        kind: "OTHER" | "FIXTURES_CREATED" | "RESULT_ENTERED" | "RESULT_CORRECTED" | "RESULT_REMOVED" | "MATCH_ADDED" | "MATCH_REMOVED" | "MATCH_POSTPONED" | "MATCH_ABANDONED" | "MATCH_VOIDED" | "MATCH_MOVED" | "MATCH_REVERSED" | "MATCH_RELOCATED" | "MATCH_ROUND_CHANGED" | "MATCH_CHANGED" | "MATCHES_CHANGED" | "PLAY_OFF_DRAWN" | "REQUEST_MADE" | "REQUEST_ANSWERED" | "POINTS_ADJUSTED" | "ADJUSTMENT_REMOVED" | "TEAM_ENTERED" | "TEAM_WITHDRAWN" | "WITHDRAWAL_CANCELLED" | "TEAMS_MERGED" | "MERGER_CANCELLED" | "TEAM_RELEGATED" | "TEAM_RENAMED" | "DIVISION_RENAMED" | "DIVISION_SPLIT" | "RULES_CHANGED" | "SEASON_ENDED_EARLY" | "EARLY_END_CANCELLED" | "SEASON_COMPLETED" | "SEASON_RESUMED" | "SEASON_END_CORRECTED" | "SEASON_SUCCEEDED" | "SEASON_REMOVED" | "DECISION_UNDONE" | "FILE_IMPORTED" | "IMPORT_UNDONE" | "CUP_CREATED" | "CUP_CHANGED" | "CUP_ROUND_CHANGED" | "CUP_ROUND_DRAWN" | "CUP_DRAW_CANCELLED" | "TEAM" | "SQUAD_RULES" | "PLAYER" | "FINE" | "TRANSFER" | "SPONSOR" | "ACCOUNT" | "INVITATION" | "SITE" | "HIDDEN_PERSON" | "DESK_RULES" | "SUSPENSION" | "LEAGUE" | "CLUB" | "GROUND" | "CALENDAR" | "TEAM_MOVE" | "ROLLOVER" | "LEAGUE_JOINED" | "ROLLOVER_UNDONE" | "AVAILABILITY" | "REGISTRATION" | "NOTICE" | "LEGAL_TEXTS" | "PERSON_MERGED" | "PEOPLE_DISTINGUISHED" | "FEE" | "PAYMENT" | "CREDIT_NOTE" | "FINANCIAL_YEAR_CLOSED" | "TEAM_DECISION";
        leagues: string[];
        matches: ChangedMatch[];
        message: string;
        obstacle: string;
        obstacle_phrase: string;
        reason: string;
        ruling: number;
        state: "IRREVERSIBLE" | "UNDOABLE" | "UNDONE" | "CHANGED_SINCE" | "CLOSED" | "TOO_MANY_MATCHES";
        team: string;
        text: string;
        text_phrase: string;
        time_ms: string | number;
        undo: UndoCommand;
        undoes: string;
    };
    type Holder = {
        account: string;
    };
    type HomeCompetition = {
        age_group: string;
        complete: boolean;
        cup: boolean;
        league: string;
        more_rows: number;
        name: string;
        round: string;
        round_phrase: string;
        season: string;
        table: LeagueTable;
        teams: TeamRef[];
        winner: TeamRef;
    };
    type HomeMatch = {
        away_name: string;
        fixture: Fixture;
        home_name: string;
        league: string;
        season: string;
    };
    type Identities = {
        different: DifferentPeople[];
        people: MergedPerson[];
        revision: number;
    };
    type Import = {
        called_off: {
            after: string;
            after_phrase: string;
            before: string;
            before_phrase: string;
            match: string;
            number: number;
        }[];
        corrected: {
            after: string;
            after_phrase: string;
            before: string;
            before_phrase: string;
            match: string;
            number: number;
        }[];
        cup: boolean;
        findings: {
            code: string;
            group: string;
            remedies: {
                answers: {
                    parameter: string;
                    subject: string;
                    value: string;
                }[];
                label: string;
                label_phrase: string;
            }[];
            rows: string[];
            text: string;
            text_phrase: string;
        }[];
        fixtures: number;
        format: string;
        grid: {
            fields: string[];
            rows: {
                cells: string[];
                id: string;
                reason: string;
                reason_phrase: string;
                skipped: boolean;
                status: string;
                text: string;
                unused: string[];
            }[];
            unused: string[];
        };
        interpretation: {
            choices: {
                alternatives: string[];
                basis: string;
                heading: string;
                parameter: string;
                reason: string;
                reason_phrase: string;
                samples: string[];
                sheet: string;
                subject: string;
                value: string;
            }[];
            parts: {
                competition: string;
                count: number;
                counts: boolean;
                league: string;
                rows: string;
                rows_phrase: string;
                season: string;
                stage: string;
            }[];
            rows: {
                headings: number;
                imported: number;
                left_out: {
                    count: number;
                    reason: string;
                    reason_phrase: string;
                    rows: string;
                    rows_phrase: string;
                }[];
                read: number;
            };
        };
        kept: {
            after: string;
            after_phrase: string;
            before: string;
            before_phrase: string;
            match: string;
            number: number;
        }[];
        league: string;
        league_name: string;
        left_out: {
            place: string;
            place_phrase: string;
            reason: string;
            reason_phrase: string;
        }[];
        moved: {
            after: string;
            after_phrase: string;
            before: string;
            before_phrase: string;
            match: string;
            number: number;
        }[];
        new_matches: {
            after: string;
            after_phrase: string;
            before: string;
            before_phrase: string;
            match: string;
            number: number;
        }[];
        new_teams: string[];
        notes: string[];
        notes_phrases: string[];
        notices: {
            code: string;
            group: string;
            remedies: {
                answers: {
                    parameter: string;
                    subject: string;
                    value: string;
                }[];
                label: string;
                label_phrase: string;
            }[];
            rows: string[];
            text: string;
            text_phrase: string;
        }[];
        open_questions: {
            alternatives: string[];
            parameter: string;
            question: string;
            question_phrase: string;
            remedies: {
                answers: {
                    parameter: string;
                    subject: string;
                    value: string;
                }[];
                label: string;
                label_phrase: string;
            }[];
            subject: string;
        }[];
        other_names: string[];
        other_names_phrases: string[];
        outcome: {
            matches: {
                away: string;
                date: string;
                home: string;
                outcome: string;
                outcome_phrase: string;
                round: string;
                time: string;
            }[];
            tables: {
                name: string;
                rows: {
                    goal_difference: number;
                    played: number;
                    points: number;
                    team: string;
                }[];
            }[];
        };
        plan: string;
        plate_winner: string;
        preview: boolean;
        questions: string[];
        questions_phrases: string[];
        results: {
            after: string;
            after_phrase: string;
            before: string;
            before_phrase: string;
            match: string;
            number: number;
        }[];
        results_before: number;
        results_now: number;
        rounds: {
            [key: string]: any;
        }[];
        runner_up: string;
        season: string;
        seasons: {
            [key: string]: any;
        }[];
        table: string;
        team_questions: {
            name: string;
            question: string;
            similar: string[];
        }[];
        teams: number;
        third: string;
        winner: string;
        winner_key: string;
    };
    type ImportStatement = {
        parameter: string;
        subject: string;
        value: string;
    };
    type Imports = {
        fixtures: Fixture[];
        imports: SeasonImport[];
        league: string;
        over: boolean;
        removals: number;
        said: Fixture[];
        season: string;
        undone_imports: number;
    };
    type JoinRequest = {
        divisions: Division[];
        joining: string;
        name: string;
        separate_club_teams: boolean;
    };
    type KeptName = {
        place: string;
        place_phrase: string;
        text: string;
    };
    type League = {
        automatic_rollover: boolean;
        cups: Division[];
        divisions: Division[];
        joined_to: string;
        pyramid: string;
        revision: number;
        settings: LeagueSettings;
    };
    type LeagueChanges = {
        changes: LeagueChanges_Entry[];
        complete: boolean;
        next: string | null;
    };
    type LeagueChanges_Entry = {
        account: string;
        after: Record<string, any> | null;
        at_ms: number;
        before: Record<string, any> | null;
        from: string;
        id: string;
        key: string;
        kind: string;
        latest: boolean;
        replaced: Record<string, any> | null;
        team: string;
    };
    type LeagueContact = {
        account: string;
        mail: string;
        name: string;
    };
    type LeagueDeletion = {
        due_ms: string | number;
        keys: string[];
        only_if_unused: boolean;
        requested_by: string;
        stage: "NO_DELETION" | "GRACE_PERIOD" | "CLOSING_KEYS" | "ERASING_DATA";
    };
    type LeagueExpiry = {
        expires_ms: string | number;
        kept: boolean;
        pyramid: string;
    };
    type LeagueHistory = {
        complete: boolean;
        entries: HistoryEntry[];
        next: string;
    };
    type LeagueHome = {
        competitions: HomeCompetition[];
        entry_forms: string[];
        fixtures: HomeMatch[];
        more_competitions: number;
        more_notices: boolean;
        name: string;
        notices: Notice[];
        pyramid: string;
        results: HomeMatch[];
        season: string;
        site: Site;
        time_zone: string;
    };
    type LeagueHosting = {
        league_name: string;
        quotas: LeagueQuotas;
        signed_up_ms: string | number;
        suspension: LeagueSuspension;
    };
    type LeagueMatch = {
        before: Fixture;
        fixture: Fixture;
        league: string;
        season: string;
    };
    type LeagueQuotas = {
        accounts: number;
        competitions: number;
        emails_per_day: number;
        players: number;
        storage_mb: number;
        teams: number;
    };
    type LeagueRules = {
        disclosure: Disclosure;
        revision: number;
        squad_max: number;
        squad_min: number;
        windows: TransferWindow[];
    };
    type LeagueSeason = {
        availability: Availability[];
        calendar: Calendar;
        clashes: Clash[];
        clubs: Club[];
        divisions: LeagueSeason_Entry[];
        grounds: Ground[];
        incomplete_clashes: boolean;
        league: League;
        omitted_competitions: number;
        season: string;
    };
    type LeagueSeason_Entry = {
        closed: ClosedGround[];
        declined: Appointment[];
        division: Division;
        home_grounds: {
            [key: string]: string;
        };
        list: FixtureList;
        referees: Appointment[];
    };
    type LeagueSettings = {
        name: string;
        sender_address: string;
        sender_name: string;
        separate_club_teams: boolean;
        time_zone: string;
        uses_transfers: boolean;
        uses_wages: boolean;
    };
    type LeagueStats = {
        league: string;
        season: string;
        teams: TeamStats[];
        top_scorers: TopScorer[];
    };
    type LeagueSuspension = {
        pyramid: string;
        reason: string;
        since_ms: string | number;
    };
    type LeagueTable = {
        complete: boolean;
        fixtures: number;
        league: string;
        league_name: string;
        note: string;
        phrase: string;
        points: Points;
        results: number;
        rows: Standing[];
        season: string;
        tie_breaks: ("NOTHING" | "GOAL_DIFFERENCE" | "GOALS_FOR" | "WINS" | "AWAY_GOALS" | "AWAY_WINS" | "HEAD_TO_HEAD_POINTS" | "HEAD_TO_HEAD_GOAL_DIFFERENCE" | "HEAD_TO_HEAD_GOALS" | "HEAD_TO_HEAD_AWAY_GOALS" | "DRAWING_OF_LOTS" | "FEWER_GOALS_CONCEDED" | "GOAL_AVERAGE" | "FEWER_MATCHES" | "FAIR_PLAY")[];
    };
    type LeagueUsage = {
        contact: LeagueContact;
        defaults: LeagueQuotas;
        hosting: LeagueHosting;
        incomplete: boolean;
        last_activity_ms: string | number;
        name: string;
        pyramid: string;
        quotas: LeagueQuotas;
        used: UsedAmounts;
    };
    type Leagues = {
        hosted: boolean;
        leagues: {
            age_group: string;
            cup: boolean;
            former_keys: string[];
            league: string;
            name: string;
            players: string;
            published: string;
            pyramid: string;
            pyramid_name: string;
            seasons: string[];
            tier: number;
            time_zone: string;
        }[];
        next: string | null;
        truncated: boolean;
    };
    type LedgerEntry = {
        amount: Money;
        kind: string;
        reference: string;
    };
    type LedgerTotal = {
        amount: Money;
        kind: string;
    };
    type LegalTexts = {
        legal_notice: string;
        privacy_notice: string;
        revision: number;
    };
    type Letterhead = {
        address: string;
        league_name: string;
        letterhead: number;
        tax_note: string;
    };
    type LineUp = {
        number: number;
        players: LinedPlayer[];
        team: string;
    };
    type LineUps = {
        appearances: Appearances[];
        line_ups: LineUps_Side[];
    };
    type LineUps_Side = {
        number: number;
        players: NamedPlayer[];
        team: string;
    };
    type LinedPlayer = {
        age: "WITHIN_LIMITS" | "TOO_OLD" | "TOO_YOUNG" | "NO_DATE_OF_BIRTH";
        barred: string;
        captain: boolean;
        name: string;
        phrase: string;
        player: string;
        shirt_number: number;
        substitute: boolean;
        suspended: boolean;
    };
    type Link = {
        key: string;
        league: string;
        link: string;
        name: string;
        team: string;
    };
    type Links = {
        links: Link[];
    };
    type ListedPerson = {
        date_of_birth: string;
        earlier_names: string[];
        id: string;
        ids: string[];
        keys: string[];
        left: string;
        name: string;
        pyramid: string;
        roles: string[];
        teams: PersonTeam[];
    };
    type LiveEntry = {
        id: number;
        kind: "NO_KIND" | "KICK_OFF" | "HALF_TIME" | "SECOND_HALF" | "FULL_TIME" | "GOAL" | "PENALTY_GOAL" | "OWN_GOAL" | "YELLOW" | "SECOND_YELLOW" | "RED";
        merged: number[];
        minute: number;
        player: LivePlayer;
        started_ms: string | number;
        team: string;
    };
    type LiveLog = {
        entries: LiveEntry[];
        number: number;
        team: string;
    };
    type LivePlayer = {
        name: string;
        player: string;
    };
    type LiveScore = {
        entries: LiveEntry[];
        number: number;
        score: Score;
        until_ms: string | number;
    };
    type LiveScores = {
        matches: LiveScore[];
    };
    type LoadedLeague = {
        entities: number;
        keys: string[];
        pyramid: string;
        records: number;
        saved_ms: number;
    };
    type MadeLink = {
        key: string;
        league: string;
        link: string;
        name: string;
        team: string;
    };
    type Mail = {
        delivered: string | number;
        dropped: string | number;
        failed: MailLetter[];
        letters: MailLetter[];
        next_ms: string | number;
        pause: MailPause;
        pyramid: string;
        subscribers: number;
        waiting: number;
    };
    type MailItem = {
        before: Fixture;
        counts_ms: string | number;
        date: string;
        league: string;
        number: number;
        player: string;
        proposal: string;
        queue_ms: string | number;
        request: number;
        season: string;
        team: string;
        teams: string[];
        text: string;
        title: string;
        to_account: string;
        to_administrators: boolean;
        to_clubs: boolean;
        to_team: string;
        topic: "TOPIC_UNSPECIFIED" | "APPOINTMENT_CHANGED" | "APPOINTMENT_DECLINED" | "REFEREE_NOTE" | "REGISTRATIONS_PENDING" | "REQUEST_OPEN" | "SCORE_UNCONFIRMED" | "SCORE_REMINDER" | "SCORE_DISPUTED" | "TRANSFER_OFFER" | "SUSPENSION" | "RESULT_REMINDER" | "NOTICE" | "REQUEST_ANSWERED" | "ERASURES_DUE" | "WEBHOOK_PAUSED" | "SCORE_DECIDED" | "SUSPENDED_SIGNING" | "PAYMENT_DUE";
        webhook: string;
    };
    type MailLetter = {
        account: string;
        account_record: string | number;
        attempts: number;
        due_ms: string | number;
        from: string;
        invitation: string | number;
        items: MailItem[];
        kind: "MAIL_KIND_UNSPECIFIED" | "INVITATIONS" | "LOST_PASSWORDS" | "MOVED_MATCHES" | "MISSING_RESULTS" | "WEEKLY_SHEET" | "APPOINTMENTS" | "CHANGE_REQUESTS" | "UNCONFIRMED_REPORTS" | "DISPUTED_REPORTS" | "OFFERS" | "SUSPENSIONS" | "ADMIN_TASKS" | "NOTICES" | "PAYMENT_REMINDERS";
        letter: string | number;
        made_ms: string | number;
        matches: LeagueMatch[];
        reason: string;
        to: string;
    };
    type MailPause = {
        reason: string;
        since_ms: string | number;
        tried_ms: string | number;
    };
    type MatchChange = {
        date: string;
        ground: string;
        ground_id: string;
        make_void: boolean;
        number: number;
        pitch: string;
        postpone: boolean;
        reverse: boolean;
        revision: number;
        time: string;
        with_return_match: boolean;
    };
    type MatchCommand = {
        add: FixtureAdd;
        correct_result: ResultCorrect;
        enter_result: ResultCreate;
        remove: FixtureRemove;
        remove_result: ResultWithdraw;
        update: FixtureUpdate;
    };
    type MatchContacts = {
        officials: MatchContacts_Official[];
    };
    type MatchContacts_Official = {
        name: string;
        phone: string;
        team: string;
    };
    type MatchDay = {
        kick_offs: string[];
        weekday: number;
    };
    type MatchSheet = {
        cards: Card[];
        from_clubs: boolean;
        number: number;
        overruled_cards: Card[];
        set_aside_cards: Card[];
        text: string;
        unread: boolean;
    };
    type MatchSlot = {
        date: string;
        ground: string;
        ground_id: string;
        pitch: string;
        round: string;
        time: string;
    };
    type Matchday = {
        date: string;
        matches: Matchday_Match[];
        unavailable: string[];
    };
    type Matchday_Match = {
        ground: string;
        league: string;
        number: number;
        overlaps: number[];
    };
    type MergedPerson = {
        ids: string[];
    };
    type Merger = {
        duplicate: string;
        team: string;
    };
    type Minutes = {
        league: string;
        minutes: Minutes_Entry[];
        next: string | null;
        season: string;
    };
    type Minutes_Entry = {
        by: string;
        match: number;
        position: number;
        reason: string;
        teams: string[];
        text: string;
        time_ms: number;
    };
    type Money = {
        currency: string;
        minor_units: string | number;
    };
    type MoneyEntries = {
        entries: MoneyEntry[];
        skipped: number;
    };
    type MoneyEntry = {
        applies_to: number;
        bank_line: string;
        batch: number;
        cause: FineCause;
        currency: string;
        date: string;
        document: string;
        due: string;
        entry: number;
        fine_id: number;
        fixed_decimals: boolean;
        follows: number;
        heading: DocumentHeading;
        kind: "KIND_UNSPECIFIED" | "FEE" | "FINE" | "PAYMENT" | "REFUND" | "WRITE_OFF" | "EARLIER_FINES" | "CARRIED" | "CREDIT_MOVED";
        partial: boolean;
        parts: MoneyEntry_Part[];
        reinstates: number;
        reversed_by: number;
        reverses: number;
        source_entry: number;
        title: string;
        waived: string | number;
        withdrawn: boolean;
    };
    type MoneyEntry_Part = {
        amount: string | number;
        charges: MoneyEntry_WrittenOff[];
        name: string;
        team: string;
    };
    type MoneyEntry_WrittenOff = {
        amount: string | number;
        entry: number;
    };
    type MoneySettings = {
        address: string;
        amounts_checked: boolean;
        bank_details: string;
        currency: string;
        payment_days: number;
        payment_link: string;
        reminder_days: number;
        tax_note: string;
    };
    type MoneyStatus = {
        next_numbers: DocumentNumbers;
        numbers_in_doubt: boolean;
        percent_full: number;
    };
    type MoneySummary = {
        clubs: MoneySummary_Totals[];
        currency: string;
        fees: MoneySummary_Totals[];
        total: MoneySummary_Totals;
    };
    type MoneySummary_Totals = {
        carried: string | number;
        closing: string | number;
        fees: string | number;
        fines: string | number;
        name: string;
        opening: string | number;
        payments: string | number;
        refunds: string | number;
        write_offs: string | number;
    };
    type NamedPlayer = {
        captain: boolean;
        name: string;
        player: string;
        substitute: boolean;
    };
    type NewLink = {
        league: string;
        name: string;
        reads: string;
        team: string;
    };
    type NewSubscription = {
        filter: {
            [key: string]: string;
        };
        name: string;
        start: "now" | "beginning";
    };
    type NewWebhook = {
        chat: {
            language: string;
            service: "slack" | "discord";
            topic: string;
        };
        content_type: "application/cloudevents+json" | "application/json";
        filter: {
            [key: string]: string;
        };
        name: string;
        private_data: boolean;
        start: "now" | "beginning";
        url: string;
    };
    type Notice = {
        emailed: boolean;
        notice: number;
        on_home_page: boolean;
        posted_ms: string | number;
        revision: number;
        text: string;
        title: string;
    };
    type NoticeUpdate_Removed = {
        emailed: boolean;
        posted_ms: string | number;
    };
    type Notices = {
        next: number;
        notices: Notice[];
    };
    type OfficialChange = {
        account: string;
        kind: "NO_CHANGE" | "ADD_TEAM" | "REMOVE_TEAM" | "END_ACCESS" | "RESTORE_ACCESS";
        league: string;
        team: string;
    };
    type OwnPhone = {
        phone: string;
    };
    type PasswordLock = {
        failures: number;
        from: string;
        until_ms: string | number;
    };
    type PasswordReset = {
        user: string;
    };
    type PausedEffects = {
        paused: PausedEffects_Entry[];
    };
    type PausedEffects_Entry = {
        by_restore: boolean;
        number: number;
    };
    type Payment = {
        minor_units: string | number;
        position: number;
        season: string;
        team: string;
    };
    type PaymentRecord_Item = {
        amount: Money;
        bank_line: string;
        by_due_date: boolean;
        date: string;
        entry: number;
        kind: "KIND_UNSPECIFIED" | "FEE" | "FINE" | "PAYMENT" | "REFUND" | "WRITE_OFF" | "EARLIER_FINES" | "CARRIED" | "CREDIT_MOVED";
        team: string;
        title: string;
    };
    type PeopleList = {
        next: string;
        people: ListedPerson[];
        total: number;
    };
    type PeopleRules = {
        hidden: HiddenPerson[];
        shown: "FULL_NAMES" | "SHORT_NAMES" | "NO_NAMES";
        struck: string[];
        youth_names: boolean;
    };
    type PeopleSearch = {
        after: string;
        ids: string[];
        name: string;
        pyramid: string;
    };
    type PersonDetails = {
        details: string[];
        duplicates: ListedPerson[];
        exported: string;
        league: string;
        league_name: string;
        mentions: PersonMention[];
        namesakes: ListedPerson[];
        omitted: number;
        omitted_mentions: number;
        person: ListedPerson;
        summary: {
            [key: string]: any;
        };
        time_zone: string;
    };
    type PersonErasure = {
        stage: string;
        unreleased: string[];
    };
    type PersonErasurePreview = {
        applications: string[];
        deleted_accounts: string[];
        details: string[];
        duplicates: string[];
        kept: string[];
        kept_names: KeptName[];
        listed_as_one: string[];
        mentions: PersonMention[];
        names: string[];
        namesakes: ListedPerson[];
        omitted: number;
        possible_texts: string[];
        replacement: string;
        shared_accounts: string[];
        squads: string[];
        takes_choices: boolean;
        texts: string[];
    };
    type PersonErasureRequest = {
        also: string[];
        confirm: string;
        keep: string[];
        person: string;
        pyramid: string;
        remove: string[];
        remove_name: string[];
        with: string[];
    };
    type PersonExport = {
        details: string[];
        exported: string;
        league: string;
        league_name: string;
        omitted: number;
        person: ListedPerson;
        records: {
            [key: string]: any;
        }[];
        summary: {
            [key: string]: any;
        };
        time_zone: string;
    };
    type PersonMention = {
        account: string;
        action: string;
        author: string;
        author_name: string;
        date: string;
        id: string;
        in_copy: string;
        linked: boolean;
        match: string;
        other_person: ListedPerson;
        place: string;
        place_phrase: string;
        removed: string;
        text: string;
        without_name: string;
    };
    type PersonTeam = {
        joined: string;
        left: string;
        team: string;
    };
    type PitchClosure = {
        dates: DateRange;
        pitch: string;
    };
    type Placement = {
        from_league: string;
        name: string;
        team: string;
        to_league: string;
    };
    type PlannedTeam = {
        from_league: string;
        from_team: string;
        move: "STAYS" | "PROMOTED" | "RELEGATED" | "MOVED" | "JOINS" | "LEAVES";
        name: string;
        position: number;
        team: string;
    };
    type Player = {
        date_of_birth: string;
        name: string;
        player: string;
        position: string;
        shirt_number: number;
        transfer: string;
        wage_minor_units: string | number;
    };
    type PlayerAge = {
        finding: "WITHIN_LIMITS" | "TOO_OLD" | "TOO_YOUNG" | "NO_DATE_OF_BIRTH";
        player: string;
    };
    type PlayerChange = {
        date_of_birth: string;
        name: string;
        player: string;
        position: string;
        shirt_number: number;
        transfer: string;
        wage_minor_units: string | number;
    };
    type Points = {
        bonuses: Bonus[];
        draw: number;
        loss: number;
        shootout_loss: number;
        shootout_win: number;
        win: number;
    };
    type PositionBonus = {
        from: number;
        minor_units: string | number;
        to: number;
    };
    type Positions = {
        league: string;
        rounds: {
            fixtures: number;
            name: string;
            results: number;
        }[];
        season: string;
        season_rounds: number;
        teams: {
            name: string;
            places: number[];
            points: number[];
            positions: number[];
            team: string;
        }[];
    };
    type Problem = {
        code: string;
        detail: string;
        field: string;
        phrase: {
            code: string;
            parameters: {
                [key: string]: any;
            };
            pattern: string;
        };
        status: number;
        title: string;
        type: string;
    };
    type PromotionMarks = {
        barred: string[];
        promoted: string[];
        qualifiers: string[];
        shared_cup: string;
        skipped: string[];
    };
    type PromotionPath = {
        down: number;
        league: string;
        play_offs: number;
        shared_cup: string;
        shared_play_off: number;
        up: number;
    };
    type PyramidDetails = {
        completed_seasons: number;
        moving: string[];
        name: string;
        pyramid: string;
        season: string;
        seasons: PyramidSeason[];
        simulation_model: number;
        tiers: PyramidDetails_Tier[];
    };
    type PyramidDetails_Tier = {
        completed: boolean;
        league: string;
        name: string;
        teams: TeamRef[];
    };
    type PyramidSeason = {
        season: string;
        tiers: PyramidSeason_Tier[];
    };
    type PyramidSeason_Tier = {
        champion: string;
        league: string;
        promoted: string[];
        relegated: string[];
    };
    type PyramidTier = {
        league: string;
        name: string;
        play_offs: number;
        promoted: number;
        teams: TeamRef[];
    };
    type RearrangeRequest = {
        changes: DivisionChanges[];
        draw: CupDraw;
        league: string;
        matches: RearrangeRequest_Match[];
        pyramid: string;
        season: string;
        start: string;
    };
    type RearrangeRequest_Match = {
        league: string;
        number: number;
    };
    type Rearrangement = {
        change: ScheduleChange;
        matches: ChangedMatch[];
        problems: ScheduleProblem[];
    };
    type RecordedDraw = {
        entries: RecordedDraw_Entry[];
        matches: RecordedDraw_Entry[];
        names: string[];
        seed: string | number;
        stage: number;
    };
    type RecordedDraw_Entry = {
        positions: number[];
    };
    type RefereeMatches = {
        appointments: Appointment[];
        cards: boolean;
        line_ups: LineUp[];
        live_logs: LiveLog[];
        scorer_differences: ScorerDifference[];
        scores: RefereeScore[];
        sheets: MatchSheet[];
    };
    type RefereeScore = {
        goals: Goal[];
        number: number;
        outcome: "PENDING" | "SAVED" | "DISPUTED" | "UPHELD" | "OVERRULED" | "NOT_SAVED";
        score: Score;
    };
    type Registration = {
        age: "WITHIN_LIMITS" | "TOO_OLD" | "TOO_YOUNG" | "NO_DATE_OF_BIRTH";
        dispensation: boolean;
        name: string;
        player: string;
        reason: string;
        rejected_before: EarlierRejection;
        state: "WANTED" | "REGISTERED" | "REJECTED";
        team: string;
    };
    type Registrations = {
        registrations: Registration[];
    };
    type Reminder = {
        outcome: "OUTCOME_UNSPECIFIED" | "QUEUED" | "ALREADY_REMINDED" | "NO_ADDRESS" | "TURNED_OFF" | "FORWARDED";
        team: string;
    };
    type Reminders = {
        reminders: Reminder[];
    };
    type RenewalAnswer = {
        form: number;
        league: string;
        leaves: boolean;
        name: string;
        note: string;
        team: string;
    };
    type RenewalTeam = {
        answer: RenewalAnswer;
        league: string;
        name: string;
        team: string;
    };
    type Renewals = {
        form: EntryForm;
        teams: RenewalTeam[];
    };
    type ReportedMatch = {
        away: ClubReport;
        enough_ms: string | number;
        home: ClubReport;
        number: number;
        phrase: string;
        problem: string;
        referee: ClubReport;
        scorer_difference: ScorerDifference;
        state: "NOT_REPORTED" | "ONE_REPORT" | "SETTLED" | "REPORTS_DIFFER" | "RESULT_DISPUTED" | "NOT_RECORDED";
    };
    type RestoredMatch = {
        fixture: Fixture;
        goals: Goal[];
        without_goals: boolean;
    };
    type ResultCorrect = {
        abandoned: "NOT_ABANDONED" | "STANDS" | "TO_BE_REPLAYED" | "ANNULLED";
        away: string;
        confirm: boolean;
        date: string;
        goals: Goal[];
        home: string;
        league: string;
        number: number;
        played: boolean;
        reason: string;
        revision: number;
        score: Score;
        season: string;
        without_goals: boolean;
    };
    type ResultCreate = {
        abandoned: "NOT_ABANDONED" | "STANDS" | "TO_BE_REPLAYED" | "ANNULLED";
        away: string;
        date: string;
        goals: Goal[];
        home: string;
        league: string;
        number: number;
        reason: string;
        score: Score;
        season: string;
    };
    type ResultWithdraw = {
        away: string;
        confirm: boolean;
        home: string;
        keep_cards: boolean;
        league: string;
        number: number;
        reason: string;
        revision: number;
        season: string;
    };
    type RetainedPerson = {
        erase_ms: string | number;
        erasing: boolean;
        kept_until_ms: string | number;
        left_ms: string | number;
        person: string;
    };
    type Retention = {
        checked_ms: string | number;
        deleted_accounts: string[];
        months: number;
        next_check_ms: string | number;
        people: RetainedPerson[];
        waiting: number;
    };
    type Rights = {
        has_cluster: boolean;
        has_quotas: boolean;
        leagues: Rights_Entry[];
        public_reads: boolean;
        sign_up_name: string;
        suspension_reason: string;
    };
    type Rights_Entry = {
        pyramid: string;
        sponsors: string[];
        teams: string[];
    };
    type RolloverConfirm = {
        end: string;
        fingerprint: string;
        fixtures: DivisionFixtures[];
        next_season: string;
        placements: Placement[];
        pyramid: string;
        season: string;
        seed: string | number;
        start: string;
    };
    type RolloverIssue = {
        blocks: boolean;
        kind: "NO_ISSUE" | "SEASON_NOT_OVER" | "UNDECIDED_TIE" | "CLUB_TWICE_IN_DIVISION" | "TOO_FEW_TEAMS" | "TOO_MANY_TEAMS" | "NAME_TAKEN" | "ALREADY_STARTED" | "PROMOTION_PASSED_ON" | "TEAM_RENAMED" | "TEAM_NOT_INCLUDED" | "NO_DIVISION_TO_GO_TO" | "PLAY_OFF_UNDECIDED" | "PLAY_OFF_OUT_OF_DATE" | "PROMOTION_PLACE_UNFILLED";
        league: string;
        phrase: string;
        text: string;
    };
    type RolloverPlan = {
        divisions: RolloverPlan_Entry[];
        fingerprint: string;
        issues: RolloverIssue[];
        leaving: PlannedTeam[];
        next_season: string;
    };
    type RolloverPlan_Entry = {
        from_league: string;
        league: string;
        name: string;
        rules: SeasonRules;
        teams: PlannedTeam[];
    };
    type RolloverRequest = {
        next_season: string;
        placements: Placement[];
        pyramid: string;
        season: string;
    };
    type RolloverUndone = {
        discarded: RolloverUndone_Note[];
        fingerprint: string;
        kept: RolloverUndone_Note[];
        next_season: string;
        phrase: string;
        season: string;
        text: string;
    };
    type RolloverUndone_Note = {
        phrase: string;
        text: string;
    };
    type SavedInterpretation = {
        statements: ImportStatement[];
    };
    type ScheduleChange = {
        close: DateRange[];
        divisions: DivisionChanges[];
        preview: boolean;
        pyramid: string;
        reason: string;
        season: string;
    };
    type ScheduleDraft = {
        lists: FixtureListGenerate[];
        problems: ScheduleProblem[];
        spare_dates: string[];
        warnings: Clash[];
    };
    type ScheduleProblem = {
        phrase: string;
        rule: number;
        text: string;
    };
    type SchedulingRule = {
        dates: DateRange[];
        home_day: MatchDay;
        kind: "NO_RULE" | "TEAM_UNAVAILABLE" | "NOT_AT_HOME" | "AT_HOME" | "ALTERNATE_AT_HOME" | "MATCH_ON" | "HOME_DAY";
        preference: boolean;
        teams: string[];
    };
    type Score = {
        award: "BY_GOALS" | "TO_HOME" | "TO_AWAY" | "TO_NOBODY";
        away: number;
        extra_time: boolean;
        home: number;
        ruling: "NO_RULING" | "DISQUALIFIED" | "LATER_RESULT_STANDS";
        shootout_away: number;
        shootout_home: number;
    };
    type ScorerDifference = {
        club: Goal[];
        number: number;
        referee: Goal[];
        team: string;
    };
    type SearchResult = {
        club_name: string;
        division_name: string;
        name: string;
        pyramid: string;
        pyramid_name: string;
        team: string;
    };
    type SearchResults = {
        next: string;
        results: SearchResult[];
    };
    type Season = {
        matches: {
            date: string;
            round: string;
            score: {
                ft: number[];
            };
            team1: string;
            team2: string;
            time: string;
        }[];
        name: string;
    };
    type SeasonImport = {
        added: number[];
        after: Fixture[];
        before: Fixture[];
        cup_after: CupSetup;
        cup_before: CupSetup;
        file: string;
        import: string;
        rules_after: SeasonRules;
        rules_before: SeasonRules;
        ruling_after: number;
        ruling_before: number;
        said_before: Fixture[];
    };
    type SeasonRules = {
        adjustments: Adjustment[];
        cup: boolean;
        deciders: Decider[];
        deductions: Deduction[];
        ending: "PLAYED_OUT" | "AS_IT_STANDS" | "ON_POINTS_PER_GAME" | "WITHOUT_RESULT";
        ending_reason: string;
        expelled: string[];
        fair_play: FairPlay[];
        groups: Group[];
        meetings: number;
        mergers: Merger[];
        moved: string[];
        play_offs: number;
        points: Points;
        points_per_game: boolean;
        promoted: number;
        pyramid: string;
        relegated: number;
        results_stand_from: number;
        rule_set: string;
        seed: string | number;
        simulation_model: number;
        split: Split;
        start_year: number;
        tie_breaks: ("NOTHING" | "GOAL_DIFFERENCE" | "GOALS_FOR" | "WINS" | "AWAY_GOALS" | "AWAY_WINS" | "HEAD_TO_HEAD_POINTS" | "HEAD_TO_HEAD_GOAL_DIFFERENCE" | "HEAD_TO_HEAD_GOALS" | "HEAD_TO_HEAD_AWAY_GOALS" | "DRAWING_OF_LOTS" | "FEWER_GOALS_CONCEDED" | "GOAL_AVERAGE" | "FEWER_MATCHES" | "FAIR_PLAY")[];
        tier: number;
        time_zone: string;
        withdrawn: Withdrawal[];
    };
    type SecondFactorStatus = {
        failures: number;
        recovery_codes: number;
    };
    type SentApplication = {
        mail: string;
    };
    type SignIn = {
        code: string;
        lifetime_ms: number;
        password: string;
        user: string;
    };
    type SignInResult = Token | {
        choices: {
            account: string;
            name: string;
        }[];
    };
    type SignedUpLeagues = {
        leagues: LeagueExpiry[];
    };
    type Site = {
        colour: string;
        crest: number;
        has_legal_notice: boolean;
        has_privacy_notice: boolean;
        people: "FULL_NAMES" | "SHORT_NAMES" | "NO_NAMES";
        second_colour: string;
        shown_elsewhere: boolean;
        without_forecast: boolean;
        youth_names: boolean;
    };
    type Split = {
        closed: DateRange[];
        meetings: number;
        points_halved: boolean;
        rounded_up: boolean;
        section_results_only: boolean;
        sizes: number[];
        start: string;
    };
    type Splits = {
        drawn: number;
        goals_against: number;
        goals_for: number;
        lost: number;
        played: number;
        won: number;
    };
    type SponsorDetails = {
        amount_per_season: Money;
        bonuses: PositionBonus[];
        end: string;
        name: string;
        paid_minor_units: string | number;
        paid_seasons: number;
        payments: Payment[];
        proposed: SponsorTerms;
        sponsor: string;
        start: string;
        team: string;
    };
    type SponsorTerms = {
        amount_per_season: Money;
        bonuses: PositionBonus[];
        end: string;
        start: string;
    };
    type Sponsors = {
        league: string;
        sponsors: SponsorDetails[];
    };
    type Standing = {
        adjustments: Adjustment[];
        bonus_points: number;
        decided_by: string;
        deducted: number;
        drawn: number;
        goals_against: number;
        goals_for: number;
        group: string;
        halved: number;
        lost: number;
        name: string;
        note: string;
        place: number;
        played: number;
        points: number;
        position: number;
        shootouts_lost: number;
        shootouts_won: number;
        team: string;
        won: number;
    };
    type SubscriptionPosition = {
        position: number;
    };
    type Suspension = {
        already_played: number[];
        carried_from: string[];
        date: string;
        league: string;
        left: number;
        matches: number;
        name: string;
        number: number;
        phrase: string;
        played_elsewhere: Suspension_OtherMatch[];
        player: string;
        reason: string;
        seasons_without_team: number;
        team: string;
        team_left: boolean;
        this_competition_only: boolean;
    };
    type Suspension_OtherMatch = {
        league: string;
        number: number;
    };
    type TeamDecisionPreview = {
        club: string;
        club_name: string;
        end_access: boolean;
        form: number;
        from_last_season: boolean;
        from_next_season: boolean;
        kind: "WITHDRAWS" | "FOLDS" | "EXPELLED" | "MERGES" | "ENTRY_CANCELLED";
        merged_teams: TeamDecisionPreview_TeamPair[];
        pyramid: string;
        reason: string;
        reductions: TeamDecisionPreview_Reduction[];
        results_stand: boolean;
        team: string;
        to_club: string;
    };
    type TeamDecisionPreview_Reduction = {
        entry: number;
        minor_units: string | number;
        team: string;
    };
    type TeamDecisionPreview_TeamPair = {
        name: string;
        team: string;
        to_team: string;
    };
    type TeamDecisionResult = {
        decision: number;
        phrase: string;
        text: string;
    };
    type TeamDetails = {
        balances: Money[];
        fixtures: Fixture[];
        former_players: FormerPlayer[];
        league: string;
        ledger: LedgerEntry[];
        moved_to_league: string;
        moved_to_team: string;
        name: string;
        relegated: boolean;
        season: string;
        short_name: string;
        squad: Player[];
        stadium: string;
        team: string;
        totals: LedgerTotal[];
        transfers: TeamTransfer[];
    };
    type TeamDuplicates = {
        players: string[];
    };
    type TeamFixtures = {
        league_name: string;
        matches: TeamFixtures_Match[];
        name: string;
        season: string;
        time_zone: string;
    };
    type TeamFixtures_Match = {
        address: string;
        at_home: boolean;
        away_name: string;
        competition: string;
        cup: boolean;
        date: string;
        ground: string;
        home_name: string;
        pitch: string;
        postponed_from: string;
        round: string;
        state: "SCHEDULED" | "POSTPONED" | "PLAYED" | "AWARDED" | "ABANDONED" | "VOID" | "REMOVED";
        time: string;
    };
    type TeamNames = {
        aliases: string[];
        former: boolean;
        name: string;
        team: string;
    };
    type TeamRef = {
        name: string;
        players: number;
        revision: number;
        team: string;
    };
    type TeamReinstate = {
        confirm: boolean;
        league: string;
        matches: Fixture[];
        preview: boolean;
        ruling: number;
        season: string;
        team: string;
    };
    type TeamStats = {
        away: Splits;
        form: string;
        home: Splits;
        name: string;
        team: string;
        transfers_in: number;
        transfers_out: number;
    };
    type TeamTransfer = {
        fee: Money;
        player: Player;
        step: "NO_STEP" | "RESERVE" | "RELEASE" | "SIGN" | "PAY" | "CANCEL";
        transfer: string;
    };
    type Teams = {
        former: TeamRef[];
        league: string;
        rules: LeagueRules;
        season: string;
        teams: TeamRef[];
    };
    type TieRules = {
        away_goals: boolean;
        extra_time: boolean;
        format: "ONE_MATCH" | "REPLAY" | "TWO_LEGS";
        neutral: boolean;
        replays: number;
    };
    type Token = {
        account: string;
        expires_ms: number;
        id: string;
        token: string;
        token_type: string;
    };
    type TopScorer = {
        goals: number;
        penalties: number;
        player: string;
        team: string;
    };
    type Tournament = {
        changeover_minutes: number;
        date: string;
        ground: string;
        ground_id: string;
        match_minutes: number;
        pitches: string[];
        rest_minutes: number;
        time: string;
    };
    type TransferDetails = {
        date: string;
        deadline_ms: string | number;
        fee: Money;
        from_team: string;
        league: string;
        player: Player;
        reason: string;
        state: "TRANSFER_STATE_UNSPECIFIED" | "RESERVING" | "RELEASING" | "SIGNING" | "PAYING" | "CANCELLING" | "COMPLETED" | "CANCELLED";
        to_team: string;
        transfer: string;
    };
    type TransferProposal = {
        buys: boolean;
        date: string;
        fee: Money;
        league: string;
        new_shirt_number: number;
        player: string;
        proposal: string;
        team: string;
        with: string;
    };
    type TransferWindow = {
        from: string;
        name: string;
        to: string;
    };
    type Transfers = {
        cancelled: string | number;
        closed: TransferDetails[];
        completed: string | number;
        league: string;
        open: TransferDetails[];
        outside: Money[];
        proposals: TransferProposal[];
    };
    type UnavailableDates = {
        end: string;
        start: string;
    };
    type UndoCommand = {
        body: string;
        confirmation: string;
        confirmation_phrase: string;
        message: string;
        method: string;
        path: string;
    };
    type UsagePage = {
        leagues: LeagueUsage[];
        next: string;
    };
    type UsedAmounts = {
        accounts: number;
        competitions: number;
        emails_today: number;
        players: number;
        storage_bytes: string | number;
        teams: number;
    };
    type WebhookCall = {
        duration_ms: number;
        error: "" | "timeout" | "connection" | "tls" | "redirect" | "status" | "host-not-allowed";
        event_id: string;
        position: number;
        status: number;
        time_ms: number;
        type: string;
    };
    type WebhookDetails = {
        acknowledged_ms: number;
        chat: {
            language: string;
            service: "slack" | "discord";
            topic: string;
        };
        complete: boolean;
        content_type: "application/cloudevents+json" | "application/json";
        created_ms: number;
        deliveries: WebhookCall[];
        failures: number;
        filter: {
            [key: string]: string;
        };
        lag: number;
        name: string;
        owner: string;
        pause_reason: "" | "owner" | "failures" | "gone" | "rights";
        position: number;
        private_data: boolean;
        retry_ms: number;
        secret: string;
        state: "active" | "retrying" | "paused";
        tenant: string;
        url: string;
    };
    type WebhookList = {
        allowed_hosts: string[];
        content_types: string[];
        webhooks: WebhookDetails[];
    };
    type WebhookPosition = {
        position: number;
    };
    type WebhookUpdate = {
        chat: {
            language: string;
            service: "slack" | "discord";
            topic: string;
        };
        content_type: "application/cloudevents+json" | "application/json";
        paused: boolean;
        url: string;
    };
    type Wishes = {
        league: string;
        season: string;
        seconds: number;
        seed: string | number;
        teams: string[];
        wishes: string;
    };
    type Withdrawal = {
        date: string;
        reason: string;
        results_stand: boolean;
        stage: number;
        team: string;
    };
    type YellowCardReset = {
        round: string;
    };
    type YellowCardSteps = {
        steps: YellowCardSteps_Step[];
    };
    type YellowCardSteps_Step = {
        cards: number;
        matches: number;
    };
    type YouthCompetitions = {
        adult_teams: string[];
        competitions: YouthCompetitions_Competition[];
        cups: string[];
    };
    type YouthCompetitions_Competition = {
        league: string;
        season: string;
    };
    type Routes = {
        "GET /v1/accounts": {
            request: Record<string, any>;
            reply: Accounts;
        };
        "POST /v1/accounts": {
            request: {
                account: string;
                contact: string;
                duties: string[];
                language: string;
                mail: string;
                name: string;
                role: "ROLE_UNSPECIFIED" | "LEAGUE_ADMINISTRATOR" | "TEAM_OWNER" | "SPONSOR" | "VIEWER" | "OPERATOR";
                sponsors: string[];
                teams: string[];
            };
            reply: {
                account: string;
                active: boolean;
                contact: string;
                duties: string[];
                invitation: string | number;
                invitation_code: string;
                language: string;
                league: string;
                locks: PasswordLock[];
                mail: string;
                name: string;
                notices: string[];
                role: "ROLE_UNSPECIFIED" | "LEAGUE_ADMINISTRATOR" | "TEAM_OWNER" | "SPONSOR" | "VIEWER" | "OPERATOR";
                second_factor: SecondFactorStatus;
                sponsors: string[];
                suspended: boolean;
                teams: string[];
                without_mail: ("MAIL_KIND_UNSPECIFIED" | "INVITATIONS" | "LOST_PASSWORDS" | "MOVED_MATCHES" | "MISSING_RESULTS" | "WEEKLY_SHEET" | "APPOINTMENTS" | "CHANGE_REQUESTS" | "UNCONFIRMED_REPORTS" | "DISPUTED_REPORTS" | "OFFERS" | "SUSPENSIONS" | "ADMIN_TASKS" | "NOTICES" | "PAYMENT_REMINDERS")[];
            };
        };
        "DELETE /v1/accounts/{}": {
            request: Record<string, any>;
            reply: Committed;
        };
        "GET /v1/accounts/{}": {
            request: Record<string, any>;
            reply: AccountDetails;
        };
        "PATCH /v1/accounts/{}": {
            request: {
                contact: string;
                duties: string[];
                mail: string;
                name: string;
                revision: number;
                role: "ROLE_UNSPECIFIED" | "LEAGUE_ADMINISTRATOR" | "TEAM_OWNER" | "SPONSOR" | "VIEWER" | "OPERATOR";
                sponsors: string[];
                suspended: boolean;
                teams: string[];
                without_duties: boolean;
            };
            reply: AccountDetails;
        };
        "POST /v1/accounts/{}/activation": {
            request: {
                invitation: string;
                password: string;
            };
            reply: Holder;
        };
        "POST /v1/accounts/{}/invitations": {
            request: Record<string, any>;
            reply: {
                account: string;
                active: boolean;
                contact: string;
                duties: string[];
                invitation: string | number;
                invitation_code: string;
                language: string;
                league: string;
                locks: PasswordLock[];
                mail: string;
                name: string;
                notices: string[];
                role: "ROLE_UNSPECIFIED" | "LEAGUE_ADMINISTRATOR" | "TEAM_OWNER" | "SPONSOR" | "VIEWER" | "OPERATOR";
                second_factor: SecondFactorStatus;
                sponsors: string[];
                suspended: boolean;
                teams: string[];
                without_mail: ("MAIL_KIND_UNSPECIFIED" | "INVITATIONS" | "LOST_PASSWORDS" | "MOVED_MATCHES" | "MISSING_RESULTS" | "WEEKLY_SHEET" | "APPOINTMENTS" | "CHANGE_REQUESTS" | "UNCONFIRMED_REPORTS" | "DISPUTED_REPORTS" | "OFFERS" | "SUSPENSIONS" | "ADMIN_TASKS" | "NOTICES" | "PAYMENT_REMINDERS")[];
            };
        };
        "DELETE /v1/accounts/{}/locks": {
            request: Record<string, any>;
            reply: AccountDetails;
        };
        "POST /v1/accounts/{}/lost-password": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "PATCH /v1/accounts/{}/mail": {
            request: {
                language: string;
                mail: string;
                off: ("MAIL_KIND_UNSPECIFIED" | "INVITATIONS" | "LOST_PASSWORDS" | "MOVED_MATCHES" | "MISSING_RESULTS" | "WEEKLY_SHEET" | "APPOINTMENTS" | "CHANGE_REQUESTS" | "UNCONFIRMED_REPORTS" | "DISPUTED_REPORTS" | "OFFERS" | "SUSPENSIONS" | "ADMIN_TASKS" | "NOTICES" | "PAYMENT_REMINDERS")[];
                on: ("MAIL_KIND_UNSPECIFIED" | "INVITATIONS" | "LOST_PASSWORDS" | "MOVED_MATCHES" | "MISSING_RESULTS" | "WEEKLY_SHEET" | "APPOINTMENTS" | "CHANGE_REQUESTS" | "UNCONFIRMED_REPORTS" | "DISPUTED_REPORTS" | "OFFERS" | "SUSPENSIONS" | "ADMIN_TASKS" | "NOTICES" | "PAYMENT_REMINDERS")[];
            };
            reply: AccountDetails;
        };
        "PUT /v1/accounts/{}/password": {
            request: {
                new_password: string;
                password: string;
            };
            reply: Holder;
        };
        "GET /v1/accounts/{}/phone": {
            request: Record<string, any>;
            reply: OwnPhone;
        };
        "PUT /v1/accounts/{}/phone": {
            request: {
                phone: string;
            };
            reply: Committed;
        };
        "GET /v1/accounts/{}/rights": {
            request: Record<string, any>;
            reply: Rights;
        };
        "DELETE /v1/accounts/{}/second-factor": {
            request: Record<string, any>;
            reply: AccountDetails;
        };
        "PUT /v1/accounts/{}/second-factor": {
            request: {
                code: string;
                key: string;
                password: string;
            };
            reply: {
                account: string;
                recovery_codes: string[];
            };
        };
        "POST /v1/accounts/{}/second-factor/confirmation": {
            request: FactorCode;
            reply: FactorConfirmation;
        };
        "POST /v1/accounts/{}/second-factor/removal": {
            request: {
                code: string;
                password: string;
            };
            reply: Holder;
        };
        "POST /v1/accounts/{}/tokens": {
            request: {
                code: string;
                lifetime_ms: number;
                password: string;
            };
            reply: Token;
        };
        "DELETE /v1/accounts/{}/tokens/{}": {
            request: Record<string, any>;
            reply: Committed;
        };
        "POST /v1/alerts/cancellation": {
            request: AlertReceipt;
            reply: AlertCancellation;
        };
        "GET /v1/alerts/key": {
            request: Record<string, any>;
            reply: AlertKey;
        };
        "POST /v1/alerts/subscription": {
            request: AlertRequest;
            reply: AlertReceipt;
        };
        "GET /v1/cluster/actors": {
            request: Record<string, any>;
            reply: ClusterActors;
        };
        "GET /v1/cluster/dead-letters": {
            request: Record<string, any>;
            reply: ClusterDeadLetters;
        };
        "GET /v1/cluster/effects": {
            request: Record<string, any>;
            reply: EffectsReport;
        };
        "POST /v1/cluster/effects/fail": {
            request: {
                call: string | number;
                key: string;
                kind: string;
                reason: string;
            };
            reply: Committed;
        };
        "POST /v1/cluster/effects/pause": {
            request: {
                effect: string;
            };
            reply: PausedEffects;
        };
        "POST /v1/cluster/effects/resume": {
            request: {
                effect: string;
            };
            reply: PausedEffects;
        };
        "POST /v1/cluster/effects/retry": {
            request: {
                effect: string;
                id: string;
            };
            reply: EffectsReport;
        };
        "GET /v1/cluster/flows": {
            request: Record<string, any>;
            reply: ClusterFlows;
        };
        "GET /v1/cluster/history": {
            request: Record<string, any>;
            reply: ClusterHistory;
        };
        "GET /v1/cluster/nodes": {
            request: Record<string, any>;
            reply: ClusterNodes;
        };
        "GET /v1/cluster/partitions": {
            request: Record<string, any>;
            reply: ClusterPartitions;
        };
        "GET /v1/cluster/schedules": {
            request: Record<string, any>;
            reply: CronReport;
        };
        "GET /v1/cluster/state": {
            request: Record<string, any>;
            reply: ClusterState;
        };
        "GET /v1/cluster/supervisors": {
            request: Record<string, any>;
            reply: ClusterSupervisors;
        };
        "GET /v1/cluster/top": {
            request: Record<string, any>;
            reply: ClusterTop;
        };
        "GET /v1/cluster/views": {
            request: Record<string, any>;
            reply: ClusterViews;
        };
        "GET /v1/cluster/workflows": {
            request: Record<string, any>;
            reply: ClusterWorkflows;
        };
        "POST /v1/entry/check": {
            request: ApplicationLink;
            reply: EntryApplication;
        };
        "POST /v1/entry/confirmation": {
            request: ApplicationLink;
            reply: EntryApplication;
        };
        "POST /v1/entry/withdrawal": {
            request: ApplicationLink;
            reply: EntryApplication;
        };
        "GET /v1/events": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "GET /v1/first-account": {
            request: Record<string, any>;
            reply: FirstAccountState;
        };
        "POST /v1/first-account": {
            request: FirstAccount;
            reply: Token;
        };
        "GET /v1/flows/{}": {
            request: Record<string, any>;
            reply: Flow;
        };
        "POST /v1/imports": {
            request: Season;
            reply: Import;
        };
        "POST /v1/league-data": {
            request: Record<string, any>;
            reply: LoadedLeague;
        };
        "GET /v1/leagues": {
            request: Record<string, any>;
            reply: Leagues;
        };
        "GET /v1/leagues/{}/aliases": {
            request: Record<string, any>;
            reply: Aliases;
        };
        "GET /v1/leagues/{}/carried-teams": {
            request: Record<string, any>;
            reply: CarriedTeams;
        };
        "GET /v1/leagues/{}/crest": {
            request: Record<string, any>;
            reply: Crest;
        };
        "GET /v1/leagues/{}/data": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "GET /v1/leagues/{}/hidden-people": {
            request: Record<string, any>;
            reply: PeopleRules;
        };
        "POST /v1/leagues/{}/hidden-people": {
            request: {
                name: string;
                player: string;
                revision: number;
                team: string;
            };
            reply: HiddenPerson;
        };
        "DELETE /v1/leagues/{}/hidden-people/{}": {
            request: {
                revision: number;
            };
            reply: HiddenPerson;
        };
        "GET /v1/leagues/{}/interpretation": {
            request: Record<string, any>;
            reply: SavedInterpretation;
        };
        "PUT /v1/leagues/{}/interpretation": {
            request: {
                statements: ImportStatement[];
            };
            reply: SavedInterpretation;
        };
        "POST /v1/leagues/{}/reservation": {
            request: {
                attempt: string;
                names: string[];
            };
            reply: Committed;
        };
        "GET /v1/leagues/{}/rules": {
            request: Record<string, any>;
            reply: LeagueRules;
        };
        "PATCH /v1/leagues/{}/rules": {
            request: {
                disclosure: Disclosure;
                mask: string[];
                squad_max: number;
                squad_min: number;
                windows: TransferWindow[];
                without_windows: boolean;
            };
            reply: LeagueRules;
        };
        "PUT /v1/leagues/{}/rules": {
            request: {
                revision: number;
                rules: LeagueRules;
            };
            reply: Committed;
        };
        "DELETE /v1/leagues/{}/seasons/{}": {
            request: {
                reason: string;
                with_results: boolean;
            };
            reply: Changes;
        };
        "PATCH /v1/leagues/{}/seasons/{}": {
            request: {
                confirm: boolean;
                league_name: string;
                mask: string[];
                preview: boolean;
                reason: string;
                rules: SeasonRules;
                time_zone: string;
            };
            reply: Changes;
        };
        "POST /v1/leagues/{}/seasons/{}/adjustments": {
            request: {
                cause: "LEAGUE_DECISION" | "SPLIT_HALVING";
                confirm: boolean;
                date: string;
                points: number;
                reason: string;
                team: string;
            };
            reply: Changes;
        };
        "GET /v1/leagues/{}/seasons/{}/changes": {
            request: Record<string, any>;
            reply: LeagueChanges;
        };
        "GET /v1/leagues/{}/seasons/{}/cup": {
            request: Record<string, any>;
            reply: Cup;
        };
        "PATCH /v1/leagues/{}/seasons/{}/cup": {
            request: {
                add_teams: TeamRef[];
                confirm: boolean;
                format: CupFormat;
                preview: boolean;
                remove_teams: string[];
                revision: number;
                teams: TeamRef[];
            };
            reply: Cup;
        };
        "POST /v1/leagues/{}/seasons/{}/cup": {
            request: {
                end: string;
                format: CupFormat;
                league_name: string;
                preview: boolean;
                rules: SeasonRules;
                start: string;
                teams: TeamRef[];
            };
            reply: Cup;
        };
        "POST /v1/leagues/{}/seasons/{}/cup/draws": {
            request: {
                groups: Group[];
                matches: Fixture[];
                preview: boolean;
                seed: string | number;
                stage: number;
                ties: CupDraw_Pairing[];
            };
            reply: Cup;
        };
        "DELETE /v1/leagues/{}/seasons/{}/cup/draws/{}": {
            request: {
                revision: number;
            };
            reply: Cup;
        };
        "GET /v1/leagues/{}/seasons/{}/cup/forecast": {
            request: Record<string, any>;
            reply: CupForecast;
        };
        "PATCH /v1/leagues/{}/seasons/{}/cup/rounds/{}": {
            request: {
                confirm: boolean;
                mask: string[];
                revision: number;
                round: CupRound;
                ruling: number;
            };
            reply: Cup;
        };
        "GET /v1/leagues/{}/seasons/{}/desk": {
            request: Record<string, any>;
            reply: Desk;
        };
        "PATCH /v1/leagues/{}/seasons/{}/desk": {
            request: {
                revision: number;
                rules: DeskRules;
            };
            reply: DeskRules;
        };
        "DELETE /v1/leagues/{}/seasons/{}/end": {
            request: {
                reason: string;
            };
            reply: Changes;
        };
        "POST /v1/leagues/{}/seasons/{}/end": {
            request: {
                how: "PLAYED_OUT" | "AS_IT_STANDS" | "ON_POINTS_PER_GAME" | "WITHOUT_RESULT";
                reason: string;
                still_to_play: number[];
            };
            reply: Changes;
        };
        "GET /v1/leagues/{}/seasons/{}/fixtures": {
            request: Record<string, any>;
            reply: FixtureList;
        };
        "POST /v1/leagues/{}/seasons/{}/fixtures": {
            request: {
                create_only: boolean;
                end: string;
                fixtures: Fixture[];
                league_name: string;
                rules: SeasonRules;
                seed: string | number;
                start: string;
                teams: TeamRef[];
            };
            reply: {
                changed: number;
                flow: string;
                id: string;
                matches: Fixture[];
                phrase: string;
                season: string;
                text: string;
                warnings: string[];
            };
        };
        "GET /v1/leagues/{}/seasons/{}/fixtures.csv": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "GET /v1/leagues/{}/seasons/{}/fixtures.ics": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "GET /v1/leagues/{}/seasons/{}/fixtures.xlsx": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "POST /v1/leagues/{}/seasons/{}/fixtures/changes": {
            request: {
                commands: MatchCommand[];
                confirm: boolean;
                matches: MatchChange[];
                preview: boolean;
                reason: string;
            };
            reply: ChangedMatches;
        };
        "POST /v1/leagues/{}/seasons/{}/fixtures/draft": {
            request: Wishes;
            reply: Draft;
        };
        "POST /v1/leagues/{}/seasons/{}/fixtures/extra": {
            request: {
                away: string;
                date: string;
                decider: boolean;
                ground: string;
                ground_id: string;
                home: string;
                pitch: string;
                reason: string;
                round: string;
                time: string;
            };
            reply: Fixture;
        };
        "DELETE /v1/leagues/{}/seasons/{}/fixtures/{}": {
            request: {
                reason: string;
            };
            reply: Changes;
        };
        "PATCH /v1/leagues/{}/seasons/{}/fixtures/{}": {
            request: {
                away: string;
                date: string;
                ground: string;
                ground_id: string;
                home: string;
                pitch: string;
                postponed: boolean;
                reason: string;
                revision: number;
                round: string;
                time: string;
            };
            reply: Fixture;
        };
        "GET /v1/leagues/{}/seasons/{}/fixtures/{}/contacts": {
            request: Record<string, any>;
            reply: MatchContacts;
        };
        "POST /v1/leagues/{}/seasons/{}/fixtures/{}/note/acknowledgement": {
            request: {
                text: string;
            };
            reply: Committed;
        };
        "PUT /v1/leagues/{}/seasons/{}/fixtures/{}/referee": {
            request: {
                account: string;
                name: string;
            };
            reply: Appointment;
        };
        "POST /v1/leagues/{}/seasons/{}/fixtures/{}/referee/answer": {
            request: {
                accepts: boolean;
                account: string;
                reason: string;
            };
            reply: Appointment;
        };
        "POST /v1/leagues/{}/seasons/{}/fixtures/{}/reminders": {
            request: {
                teams: string[];
            };
            reply: Reminders;
        };
        "GET /v1/leagues/{}/seasons/{}/forecast": {
            request: Record<string, any>;
            reply: Forecast;
        };
        "GET /v1/leagues/{}/seasons/{}/forecast/quality": {
            request: Record<string, any>;
            reply: ForecastQuality;
        };
        "GET /v1/leagues/{}/seasons/{}/goals": {
            request: Record<string, any>;
            reply: Goals;
        };
        "GET /v1/leagues/{}/seasons/{}/history": {
            request: Record<string, any>;
            reply: History;
        };
        "GET /v1/leagues/{}/seasons/{}/imports": {
            request: Record<string, any>;
            reply: Imports;
        };
        "POST /v1/leagues/{}/seasons/{}/imports": {
            request: {
                added: number[];
                before: Fixture[];
                file: string;
                finished: boolean;
                import: string;
                moved: string[];
                rules_before: SeasonRules;
                said: Fixture[];
                skipped: string[];
                undone: boolean;
                with_matches: boolean;
            };
            reply: Committed;
        };
        "GET /v1/leagues/{}/seasons/{}/line-ups": {
            request: Record<string, any>;
            reply: LineUps;
        };
        "POST /v1/leagues/{}/seasons/{}/line-ups": {
            request: {
                number: number;
                players: LinedPlayer[];
                team: string;
            };
            reply: LineUp;
        };
        "POST /v1/leagues/{}/seasons/{}/live-entries": {
            request: {
                account: string;
                date: string;
                entry: LiveEntry;
                merge: boolean;
                number: number;
                seen: number[];
                team: string;
            };
            reply: LiveLog;
        };
        "POST /v1/leagues/{}/seasons/{}/live-removals": {
            request: {
                account: string;
                entry: number;
                number: number;
                team: string;
            };
            reply: LiveLog;
        };
        "GET /v1/leagues/{}/seasons/{}/live-scores": {
            request: Record<string, any>;
            reply: LiveScores;
        };
        "POST /v1/leagues/{}/seasons/{}/match-reports": {
            request: {
                account: string;
                cards: Card[];
                goals: Goal[];
                number: number;
                score: Score;
                teams_without_goals: string[];
                text: string;
            };
            reply: MatchSheet;
        };
        "POST /v1/leagues/{}/seasons/{}/merges": {
            request: {
                duplicate: string;
                reason: string;
                team: string;
            };
            reply: Changes;
        };
        "GET /v1/leagues/{}/seasons/{}/minutes": {
            request: Record<string, any>;
            reply: Minutes;
        };
        "POST /v1/leagues/{}/seasons/{}/next": {
            request: {
                end: string;
                join: TeamRef[];
                leave: string[];
                lower: string[];
                next_season: string;
                seed: string | number;
                start: string;
                stay: string[];
            };
            reply: Changes;
        };
        "GET /v1/leagues/{}/seasons/{}/positions": {
            request: Record<string, any>;
            reply: Positions;
        };
        "GET /v1/leagues/{}/seasons/{}/referees/{}": {
            request: Record<string, any>;
            reply: RefereeMatches;
        };
        "POST /v1/leagues/{}/seasons/{}/registrations": {
            request: {
                players: NamedPlayer[];
                team: string;
            };
            reply: Registrations;
        };
        "PUT /v1/leagues/{}/seasons/{}/registrations": {
            request: {
                approved: boolean;
                dispensation: boolean;
                players: string[];
                reason: string;
                team: string;
            };
            reply: Registrations;
        };
        "POST /v1/leagues/{}/seasons/{}/reports": {
            request: {
                cards: Card[];
                goals: Goal[];
                note: string;
                number: number;
                score: Score;
                team: string;
                without_cards: boolean;
                without_goals: boolean;
            };
            reply: ReportedMatch;
        };
        "DELETE /v1/leagues/{}/seasons/{}/reports/{}": {
            request: Record<string, any>;
            reply: ReportedMatch;
        };
        "POST /v1/leagues/{}/seasons/{}/requests": {
            request: {
                date: string;
                ground: string;
                number: number;
                postponed: boolean;
                reason: string;
                team: string;
                time: string;
            };
            reply: FixtureRequest;
        };
        "POST /v1/leagues/{}/seasons/{}/requests/{}/answer": {
            request: {
                granted: boolean;
                reason: string;
            };
            reply: FixtureRequest;
        };
        "POST /v1/leagues/{}/seasons/{}/requests/{}/consent": {
            request: {
                agrees: boolean;
                reason: string;
                team: string;
            };
            reply: Consent;
        };
        "POST /v1/leagues/{}/seasons/{}/restorations": {
            request: {
                adjustment: Adjustment;
                confirm: boolean;
                import: string;
                league_name: string;
                matches: RestoredMatch[];
                merged_team: string;
                reason: string;
                reopen: boolean;
                revision: number;
                rules: SeasonRules;
                ruling: number;
                withdrawn_team: string;
            };
            reply: Changes;
        };
        "POST /v1/leagues/{}/seasons/{}/results": {
            request: {
                abandoned: "NOT_ABANDONED" | "STANDS" | "TO_BE_REPLAYED" | "ANNULLED";
                away: string;
                date: string;
                goals: Goal[];
                home: string;
                number: number;
                reason: string;
                score: Score;
            };
            reply: Accepted;
        };
        "PUT /v1/leagues/{}/seasons/{}/results": {
            request: {
                abandoned: "NOT_ABANDONED" | "STANDS" | "TO_BE_REPLAYED" | "ANNULLED";
                away: string;
                confirm: boolean;
                date: string;
                goals: Goal[];
                home: string;
                number: number;
                played: boolean;
                reason: string;
                revision: number;
                score: Score;
                without_goals: boolean;
            };
            reply: Accepted;
        };
        "GET /v1/leagues/{}/seasons/{}/results.csv": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "DELETE /v1/leagues/{}/seasons/{}/results/{}": {
            request: {
                away: string;
                confirm: boolean;
                home: string;
                keep_cards: boolean;
                reason: string;
                revision: number;
            };
            reply: Fixture;
        };
        "GET /v1/leagues/{}/seasons/{}/stats": {
            request: Record<string, any>;
            reply: LeagueStats;
        };
        "POST /v1/leagues/{}/seasons/{}/suspensions": {
            request: {
                already_played: number[];
                carried_from: string[];
                date: string;
                keep_carried: boolean;
                matches: number;
                name: string;
                number: number;
                played_elsewhere: Suspension_OtherMatch[];
                player: string;
                reason: string;
                restore_carried: boolean;
                revision: number;
                team: string;
                this_competition_only: boolean;
                time_zone: string;
            };
            reply: Suspension;
        };
        "GET /v1/leagues/{}/seasons/{}/table": {
            request: Record<string, any>;
            reply: LeagueTable;
        };
        "GET /v1/leagues/{}/seasons/{}/table.csv": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "GET /v1/leagues/{}/seasons/{}/table.xlsx": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "GET /v1/leagues/{}/seasons/{}/tariff": {
            request: Record<string, any>;
            reply: DeskRules;
        };
        "PUT /v1/leagues/{}/seasons/{}/teams/{}/closed-days": {
            request: {
                days: ClosedDays[];
            };
            reply: ClosedGround;
        };
        "GET /v1/leagues/{}/seasons/{}/teams/{}/fixtures.ics": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "POST /v1/leagues/{}/seasons/{}/undo": {
            request: {
                confirm: boolean;
                number: number;
                reason: string;
                team: string;
            };
            reply: Changes;
        };
        "POST /v1/leagues/{}/seasons/{}/withdrawals": {
            request: {
                confirm: boolean;
                date: string;
                preview: boolean;
                reason: string;
                results_stand: boolean;
                team: string;
            };
            reply: Changes;
        };
        "GET /v1/leagues/{}/site": {
            request: Record<string, any>;
            reply: Site;
        };
        "PATCH /v1/leagues/{}/site": {
            request: {
                colour: string;
                crest: string;
                people: "FULL_NAMES" | "SHORT_NAMES" | "NO_NAMES";
                revision: number;
                second_colour: string;
                shown_elsewhere: boolean;
                without_forecast: boolean;
                youth_names: boolean;
            };
            reply: Site;
        };
        "GET /v1/leagues/{}/sponsors": {
            request: Record<string, any>;
            reply: Sponsors;
        };
        "POST /v1/leagues/{}/sponsors": {
            request: {
                amount_per_season: Money;
                bonuses: PositionBonus[];
                end: string;
                name: string;
                revision: number;
                sponsor: string;
                start: string;
                team: string;
            };
            reply: Committed;
        };
        "DELETE /v1/leagues/{}/sponsors/{}": {
            request: {
                revision: number;
            };
            reply: Committed;
        };
        "PATCH /v1/leagues/{}/sponsors/{}": {
            request: {
                amount_per_season: Money;
                bonuses: PositionBonus[];
                end: string;
                name: string;
                revision: number;
                start: string;
                without_bonuses: boolean;
            };
            reply: Committed;
        };
        "POST /v1/leagues/{}/sponsors/{}/acceptance": {
            request: {
                team: string;
                terms: SponsorTerms;
            };
            reply: SponsorDetails;
        };
        "PUT /v1/leagues/{}/sponsors/{}/proposal": {
            request: {
                terms: SponsorTerms;
            };
            reply: SponsorDetails;
        };
        "POST /v1/leagues/{}/struck-texts": {
            request: {
                restore: boolean;
                text: string;
            };
            reply: PeopleRules;
        };
        "GET /v1/leagues/{}/teams": {
            request: Record<string, any>;
            reply: Teams;
        };
        "POST /v1/leagues/{}/teams": {
            request: {
                after_season: string;
                balance: Money;
                name: string;
                short_name: string;
                squad: Player[];
                stadium: string;
                team: string;
            };
            reply: TeamRef;
        };
        "GET /v1/leagues/{}/teams/{}": {
            request: Record<string, any>;
            reply: TeamDetails;
        };
        "PATCH /v1/leagues/{}/teams/{}": {
            request: {
                name: string;
                revision: number;
                short_name: string;
                stadium: string;
            };
            reply: TeamRef;
        };
        "POST /v1/leagues/{}/teams/{}/aliases": {
            request: {
                add: string[];
                remove: string[];
            };
            reply: TeamNames;
        };
        "GET /v1/leagues/{}/teams/{}/duplicates": {
            request: Record<string, any>;
            reply: TeamDuplicates;
        };
        "POST /v1/leagues/{}/teams/{}/fines": {
            request: {
                amount: Money;
                cause: FineCause;
                id: number;
                reason: string;
                revision: number;
                undoes: number;
            };
            reply: Accepted;
        };
        "GET /v1/leagues/{}/teams/{}/fixtures.ics": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "POST /v1/leagues/{}/teams/{}/players": {
            request: {
                player: Player;
                revision: number;
            };
            reply: Player;
        };
        "DELETE /v1/leagues/{}/teams/{}/players/{}": {
            request: {
                revision: number;
            };
            reply: Player;
        };
        "PATCH /v1/leagues/{}/teams/{}/players/{}": {
            request: {
                player: PlayerChange;
                revision: number;
                without_position: boolean;
            };
            reply: Player;
        };
        "PUT /v1/leagues/{}/teams/{}/renewal": {
            request: {
                form: number;
                leaves: boolean;
                name: string;
                note: string;
            };
            reply: Committed;
        };
        "GET /v1/leagues/{}/teams/{}/statement": {
            request: Record<string, any>;
            reply: ClubStatement;
        };
        "POST /v1/leagues/{}/teams/{}/transfers/in": {
            request: {
                date: string;
                fee: Money;
                from_team: string;
                player: Player;
                revision: number;
            };
            reply: TransferDetails;
        };
        "POST /v1/leagues/{}/teams/{}/transfers/out": {
            request: {
                date: string;
                fee: Money;
                new_shirt_number: number;
                player: string;
                revision: number;
                shirt_number: number;
                to_team: string;
            };
            reply: TransferDetails;
        };
        "POST /v1/leagues/{}/teams/{}/transfers/proposals": {
            request: {
                buys: boolean;
                date: string;
                fee: Money;
                new_shirt_number: number;
                player: string;
                with: string;
            };
            reply: TransferProposal;
        };
        "DELETE /v1/leagues/{}/teams/{}/transfers/proposals/{}": {
            request: Record<string, any>;
            reply: TransferProposal;
        };
        "POST /v1/leagues/{}/teams/{}/transfers/proposals/{}/acceptance": {
            request: Record<string, any>;
            reply: TransferDetails;
        };
        "GET /v1/leagues/{}/transfers": {
            request: Record<string, any>;
            reply: Transfers;
        };
        "GET /v1/leagues/{}/transfers/{}": {
            request: Record<string, any>;
            reply: TransferDetails;
        };
        "GET /v1/leagues/{}/youth-competitions": {
            request: Record<string, any>;
            reply: YouthCompetitions;
        };
        "GET /v1/links": {
            request: Record<string, any>;
            reply: Links;
        };
        "POST /v1/links": {
            request: NewLink;
            reply: MadeLink;
        };
        "DELETE /v1/links/{}": {
            request: Record<string, any>;
            reply: Link;
        };
        "POST /v1/lost-password": {
            request: PasswordReset;
            reply: Record<string, any>;
        };
        "GET /v1/mail/{}": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "POST /v1/mail/{}": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "POST /v1/pyramids": {
            request: {
                end: string;
                first_year: number;
                name: string;
                pyramid: string;
                rule_set: string;
                seed: string | number;
                simulation_model: number;
                start: string;
                tiers: PyramidTier[];
            };
            reply: Committed;
        };
        "GET /v1/pyramids/{}": {
            request: Record<string, any>;
            reply: PyramidDetails;
        };
        "PATCH /v1/pyramids/{}": {
            request: {
                divisions: Division[];
                mask: string[];
                revision: number;
                settings: LeagueSettings;
            };
            reply: League;
        };
        "GET /v1/pyramids/{}/accounts/{}/matches": {
            request: Record<string, any>;
            reply: AccountMatches;
        };
        "GET /v1/pyramids/{}/availability": {
            request: Record<string, any>;
            reply: Availabilities;
        };
        "GET /v1/pyramids/{}/club-notices": {
            request: Record<string, any>;
            reply: Notices;
        };
        "GET /v1/pyramids/{}/clubs": {
            request: Record<string, any>;
            reply: Clubs;
        };
        "POST /v1/pyramids/{}/clubs": {
            request: {
                club: string;
                name: string;
                teams: string[];
            };
            reply: Club;
        };
        "DELETE /v1/pyramids/{}/clubs/{}": {
            request: {
                revision: number;
            };
            reply: Club;
        };
        "PATCH /v1/pyramids/{}/clubs/{}": {
            request: {
                add_officials: string[];
                add_teams: string[];
                name: string;
                remove_officials: string[];
                remove_teams: string[];
                revision: number;
            };
            reply: Club;
        };
        "DELETE /v1/pyramids/{}/deletion": {
            request: Record<string, any>;
            reply: Committed;
        };
        "GET /v1/pyramids/{}/deletion": {
            request: Record<string, any>;
            reply: LeagueDeletion;
        };
        "POST /v1/pyramids/{}/deletion": {
            request: {
                confirm: string;
                grace_days: number;
            };
            reply: Committed;
        };
        "GET /v1/pyramids/{}/duplicates": {
            request: Record<string, any>;
            reply: Duplicates;
        };
        "GET /v1/pyramids/{}/edition": {
            request: Record<string, any>;
            reply: Edition;
        };
        "GET /v1/pyramids/{}/entries": {
            request: Record<string, any>;
            reply: EntryOverview;
        };
        "POST /v1/pyramids/{}/entries/{}/approval": {
            request: {
                club: string;
                club_name: string;
                confirm: boolean;
                league: string;
                name: string;
                replaces: string;
                same_team: boolean;
                without_account: boolean;
                without_fee: boolean;
            };
            reply: EntryApplication;
        };
        "POST /v1/pyramids/{}/entries/{}/rejection": {
            request: {
                reason: string;
            };
            reply: EntryApplication;
        };
        "POST /v1/pyramids/{}/entry-forms": {
            request: {
                form: number;
                terms: EntryTerms;
            };
            reply: EntryForm;
        };
        "DELETE /v1/pyramids/{}/entry-forms/{}": {
            request: Record<string, any>;
            reply: Committed;
        };
        "POST /v1/pyramids/{}/entry-forms/{}/applications": {
            request: ApplicationRequest;
            reply: SentApplication;
        };
        "GET /v1/pyramids/{}/grounds": {
            request: Record<string, any>;
            reply: Grounds;
        };
        "POST /v1/pyramids/{}/grounds": {
            request: {
                address: string;
                closed: DateRange[];
                closed_pitches: PitchClosure[];
                ground_id: string;
                name: string;
                pitches: string[];
                teams: string[];
            };
            reply: Ground;
        };
        "DELETE /v1/pyramids/{}/grounds/{}": {
            request: {
                revision: number;
            };
            reply: Ground;
        };
        "PATCH /v1/pyramids/{}/grounds/{}": {
            request: {
                ground: Ground;
                mask: string[];
                revision: number;
            };
            reply: Ground;
        };
        "GET /v1/pyramids/{}/home": {
            request: Record<string, any>;
            reply: LeagueHome;
        };
        "GET /v1/pyramids/{}/identities": {
            request: Record<string, any>;
            reply: Identities;
        };
        "POST /v1/pyramids/{}/identities/distinctions": {
            request: {
                forget: boolean;
                other: string;
                person: string;
                revision: number;
            };
            reply: DifferentPeople;
        };
        "POST /v1/pyramids/{}/identities/merges": {
            request: {
                other: string;
                person: string;
                revision: number;
            };
            reply: MergedPerson;
        };
        "POST /v1/pyramids/{}/identities/splits": {
            request: {
                ids: string[];
                revision: number;
            };
            reply: MergedPerson;
        };
        "POST /v1/pyramids/{}/joined-leagues": {
            request: JoinRequest;
            reply: League;
        };
        "DELETE /v1/pyramids/{}/joined-leagues/{}": {
            request: Record<string, any>;
            reply: League;
        };
        "GET /v1/pyramids/{}/league": {
            request: Record<string, any>;
            reply: League;
        };
        "GET /v1/pyramids/{}/legal": {
            request: Record<string, any>;
            reply: LegalTexts;
        };
        "PATCH /v1/pyramids/{}/legal": {
            request: {
                legal_notice: string;
                privacy_notice: string;
                revision: number;
            };
            reply: LegalTexts;
        };
        "GET /v1/pyramids/{}/mail": {
            request: Record<string, any>;
            reply: Mail;
        };
        "POST /v1/pyramids/{}/mail/{}/repetition": {
            request: Record<string, any>;
            reply: MailLetter;
        };
        "GET /v1/pyramids/{}/money": {
            request: Record<string, any>;
            reply: ClubBalances;
        };
        "GET /v1/pyramids/{}/money/accounts.xlsx": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "POST /v1/pyramids/{}/money/bank-statement": {
            request: BankPreview;
            reply: BankMatches;
        };
        "POST /v1/pyramids/{}/money/charges": {
            request: {
                all_teams: boolean;
                amount: Money;
                date: string;
                due: string;
                on_repeat: "CHARGE_AGAIN" | "ASK" | "SKIP";
                teams: string[];
                title: string;
            };
            reply: MoneyEntries;
        };
        "POST /v1/pyramids/{}/money/closed-years": {
            request: {
                date: string;
            };
            reply: ClosedYear;
        };
        "POST /v1/pyramids/{}/money/entries/{}/credit-notes": {
            request: {
                amount: Money;
                reason: string;
                team: string;
            };
            reply: MoneyEntries;
        };
        "POST /v1/pyramids/{}/money/entries/{}/reversal": {
            request: {
                reason: string;
            };
            reply: MoneyEntries;
        };
        "POST /v1/pyramids/{}/money/fine-decisions": {
            request: {
                dismiss: number[];
                issue: number[];
            };
            reply: MoneyEntries;
        };
        "PUT /v1/pyramids/{}/money/numbers": {
            request: {
                next_numbers: DocumentNumbers;
            };
            reply: DocumentNumbers;
        };
        "POST /v1/pyramids/{}/money/opening": {
            request: Record<string, any>;
            reply: MoneyEntries;
        };
        "POST /v1/pyramids/{}/money/payments": {
            request: {
                payments: PaymentRecord_Item[];
            };
            reply: MoneyEntries;
        };
        "POST /v1/pyramids/{}/money/reminders": {
            request: {
                only_overdue: boolean;
                teams: string[];
            };
            reply: Reminders;
        };
        "POST /v1/pyramids/{}/money/reversals": {
            request: {
                batch: number;
                entries: number[];
                reason: string;
            };
            reply: MoneyEntries;
        };
        "PATCH /v1/pyramids/{}/money/settings": {
            request: {
                settings: MoneySettings;
            };
            reply: MoneySettings;
        };
        "GET /v1/pyramids/{}/money/status": {
            request: Record<string, any>;
            reply: MoneyStatus;
        };
        "GET /v1/pyramids/{}/money/summary": {
            request: Record<string, any>;
            reply: MoneySummary;
        };
        "GET /v1/pyramids/{}/notices": {
            request: Record<string, any>;
            reply: Notices;
        };
        "POST /v1/pyramids/{}/notices": {
            request: {
                email: boolean;
                on_home_page: boolean;
                text: string;
                title: string;
            };
            reply: Notice;
        };
        "DELETE /v1/pyramids/{}/notices/{}": {
            request: {
                revision: number;
            };
            reply: Notice;
        };
        "PATCH /v1/pyramids/{}/notices/{}": {
            request: {
                on_home_page: boolean;
                restore: NoticeUpdate_Removed;
                revision: number;
                text: string;
                title: string;
            };
            reply: Notice;
        };
        "GET /v1/pyramids/{}/open-entry-forms": {
            request: Record<string, any>;
            reply: EntryForms;
        };
        "GET /v1/pyramids/{}/people": {
            request: Record<string, any>;
            reply: PeopleList;
        };
        "POST /v1/pyramids/{}/people/search": {
            request: PeopleSearch;
            reply: PeopleList;
        };
        "GET /v1/pyramids/{}/people/{}": {
            request: Record<string, any>;
            reply: PersonDetails;
        };
        "GET /v1/pyramids/{}/people/{}/erasure": {
            request: Record<string, any>;
            reply: PersonErasure;
        };
        "POST /v1/pyramids/{}/people/{}/erasure": {
            request: PersonErasureRequest;
            reply: PersonErasure;
        };
        "POST /v1/pyramids/{}/people/{}/erasure-preview": {
            request: PersonErasureRequest;
            reply: PersonErasurePreview;
        };
        "GET /v1/pyramids/{}/people/{}/export.html": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "GET /v1/pyramids/{}/people/{}/export.json": {
            request: Record<string, any>;
            reply: PersonExport;
        };
        "PUT /v1/pyramids/{}/quotas": {
            request: {
                quotas: LeagueQuotas;
            };
            reply: LeagueHosting;
        };
        "GET /v1/pyramids/{}/referees/{}/availability": {
            request: Record<string, any>;
            reply: Availability;
        };
        "PUT /v1/pyramids/{}/referees/{}/availability": {
            request: {
                revision: number;
                unavailable: UnavailableDates[];
            };
            reply: Availability;
        };
        "GET /v1/pyramids/{}/renewals": {
            request: Record<string, any>;
            reply: Renewals;
        };
        "GET /v1/pyramids/{}/retention": {
            request: Record<string, any>;
            reply: Retention;
        };
        "PUT /v1/pyramids/{}/retention": {
            request: {
                months: number;
            };
            reply: Retention;
        };
        "POST /v1/pyramids/{}/retention/extensions": {
            request: {
                months: number;
                person: string;
            };
            reply: Retention;
        };
        "GET /v1/pyramids/{}/seasons/{}": {
            request: Record<string, any>;
            reply: LeagueSeason;
        };
        "GET /v1/pyramids/{}/seasons/{}/calendar": {
            request: Record<string, any>;
            reply: Calendar;
        };
        "PUT /v1/pyramids/{}/seasons/{}/calendar": {
            request: {
                calendar: Calendar;
                revision: number;
            };
            reply: Calendar;
        };
        "GET /v1/pyramids/{}/seasons/{}/calendar/proposal": {
            request: Record<string, any>;
            reply: Calendar;
        };
        "POST /v1/pyramids/{}/seasons/{}/changes": {
            request: {
                close: DateRange[];
                divisions: DivisionChanges[];
                preview: boolean;
                reason: string;
            };
            reply: ChangedMatches;
        };
        "POST /v1/pyramids/{}/seasons/{}/changes/{}/undo": {
            request: {
                leagues: string[];
            };
            reply: ChangedMatches;
        };
        "POST /v1/pyramids/{}/seasons/{}/draft": {
            request: DraftRequest;
            reply: ScheduleDraft;
        };
        "GET /v1/pyramids/{}/seasons/{}/history": {
            request: Record<string, any>;
            reply: LeagueHistory;
        };
        "GET /v1/pyramids/{}/seasons/{}/matchdays/{}": {
            request: Record<string, any>;
            reply: Matchday;
        };
        "POST /v1/pyramids/{}/seasons/{}/rearrangement": {
            request: RearrangeRequest;
            reply: Rearrangement;
        };
        "POST /v1/pyramids/{}/seasons/{}/rollover": {
            request: {
                end: string;
                fingerprint: string;
                fixtures: DivisionFixtures[];
                next_season: string;
                placements: Placement[];
                seed: string | number;
                start: string;
            };
            reply: Changes;
        };
        "GET /v1/pyramids/{}/seasons/{}/rollover/choices": {
            request: Record<string, any>;
            reply: RolloverConfirm;
        };
        "POST /v1/pyramids/{}/seasons/{}/rollover/preview": {
            request: RolloverRequest;
            reply: RolloverPlan;
        };
        "POST /v1/pyramids/{}/seasons/{}/rollover/undo": {
            request: {
                fingerprint: string;
                preview: boolean;
                reason: string;
            };
            reply: RolloverUndone;
        };
        "POST /v1/pyramids/{}/seasons/{}/team-moves": {
            request: {
                from_league: string;
                preview: boolean;
                reason: string;
                replaces: string;
                team: string;
                to_league: string;
            };
            reply: Changes;
        };
        "DELETE /v1/pyramids/{}/suspension": {
            request: {
                reason: string;
            };
            reply: LeagueHosting;
        };
        "PUT /v1/pyramids/{}/suspension": {
            request: {
                reason: string;
            };
            reply: LeagueHosting;
        };
        "POST /v1/pyramids/{}/team-decisions": {
            request: {
                plan: DecisionPlan;
            };
            reply: TeamDecisionResult;
        };
        "POST /v1/pyramids/{}/team-decisions/preview": {
            request: TeamDecisionPreview;
            reply: DecisionConsequences;
        };
        "POST /v1/pyramids/{}/team-decisions/{}/undo": {
            request: {
                confirm: boolean;
                team: string;
            };
            reply: TeamDecisionResult;
        };
        "GET /v1/pyramids/{}/usage": {
            request: Record<string, any>;
            reply: LeagueUsage;
        };
        "GET /v1/search": {
            request: Record<string, any>;
            reply: SearchResults;
        };
        "GET /v1/sign-ups": {
            request: Record<string, any>;
            reply: SignedUpLeagues;
        };
        "GET /v1/subscriptions": {
            request: Record<string, any>;
            reply: DurableSubscriptions;
        };
        "POST /v1/subscriptions": {
            request: NewSubscription;
            reply: DurableSubscription;
        };
        "DELETE /v1/subscriptions/{}": {
            request: Record<string, any>;
            reply: DurableSubscription;
        };
        "GET /v1/subscriptions/{}": {
            request: Record<string, any>;
            reply: DurableSubscription;
        };
        "POST /v1/subscriptions/{}/acknowledgements": {
            request: SubscriptionPosition;
            reply: DurableSubscription;
        };
        "GET /v1/subscriptions/{}/events": {
            request: Record<string, any>;
            reply: EventPage;
        };
        "POST /v1/subscriptions/{}/replay": {
            request: SubscriptionPosition;
            reply: DurableSubscription;
        };
        "GET /v1/team-link": {
            request: Record<string, any>;
            reply: TeamFixtures;
        };
        "GET /v1/team-link/fixtures.ics": {
            request: Record<string, any>;
            reply: Record<string, any>;
        };
        "POST /v1/tokens": {
            request: SignIn;
            reply: SignInResult;
        };
        "GET /v1/usage": {
            request: Record<string, any>;
            reply: UsagePage;
        };
        "GET /v1/webhooks": {
            request: Record<string, any>;
            reply: WebhookList;
        };
        "POST /v1/webhooks": {
            request: NewWebhook;
            reply: WebhookDetails;
        };
        "DELETE /v1/webhooks/{}": {
            request: Record<string, any>;
            reply: WebhookDetails;
        };
        "GET /v1/webhooks/{}": {
            request: Record<string, any>;
            reply: WebhookDetails;
        };
        "PATCH /v1/webhooks/{}": {
            request: WebhookUpdate;
            reply: WebhookDetails;
        };
        "POST /v1/webhooks/{}/replay": {
            request: WebhookPosition;
            reply: WebhookDetails;
        };
        "POST /v1/webhooks/{}/secret": {
            request: Record<string, any>;
            reply: WebhookDetails;
        };
        "POST /v1/webhooks/{}/test": {
            request: Record<string, any>;
            reply: WebhookCall;
        };
    };
}
