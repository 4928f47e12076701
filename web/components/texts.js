// The English texts of the shared components.
export const common = {
  name: 'English',
  /** How days and numbers are written. */
  locale: 'en-GB',
  notReached: 'The server cannot be reached.',
  status: () => 'Something went wrong on the server.',

  frame: {
    isFrom: time => ` Offline copy, as of ${time}.`,
    stale: 'This page may be out of date.',
    next: 'Trying again in ',
    now: 'Try now',
    account: name => `Account ${name}`,
    signIn: 'Sign in',
    broken: 'Something went wrong',
    brokenTitle: 'This page cannot be shown',
    brokenHelp: 'Reload the page, or try again later.'
  },

  missing: {
    loading: what => `Loading ${what}…`,
    signIn: 'Sign in to see this',
    /** @type {(what: string, problem?: any) => string} */
    whoAreYou: what => `You must sign in to see ${what}.`,
    notForYou: 'You do not have access',
    another: 'Use another account',
    nothing: 'Not found',
    notNow: what => `Could not load ${what}`,
    again: ' This page will keep trying.'
  },

  account: {
    title: 'Account',
    signIn: 'Sign in',
    signedIn: 'You are signed in as ',
    token: 'You will be signed out when you close this tab, or after 12 hours.',
    stay: 'Stay signed in on this device',
    stays: 'You will stay signed in on this device for 30 days.',
    signOut: 'Sign out',
    user: 'Email address or user name',
    choose: 'Choose an account',
    signInAs: name => `Sign in as ${name}`,
    password: 'Password',
    code: 'Authenticator or recovery code',
    busy: 'Signing in…',
    withToken: 'Advanced: use an access token',
    ofToken: 'a token holder',
    aToken: 'Access token',
    use: 'Use token'
  }
};
