// The English texts of the shared components.
export const common = {
  name: 'English',
  /** How days and numbers are written. */
  locale: 'en-GB',
  /** What the front says is English already. */
  problem: sentence => sentence,
  notReached: 'The front cannot be reached.',
  status: status => `The front answered with status ${status}.`,

  frame: {
    isFrom: time => ` What you see is from ${time}.`,
    next: 'Next attempt in ',
    now: 'Try now',
    account: name => `Account ${name}`,
    signIn: 'Sign in',
    broken: 'Something is wrong',
    brokenTitle: 'This page cannot be shown',
    brokenHelp: 'It is tried again with the next change.'
  },

  missing: {
    loading: what => `Loading ${what}…`,
    signIn: 'Sign in to see this',
    whoAreYou: what => `To see ${what} the front wants to know who you are.`,
    notForYou: 'Not for this account',
    another: 'Use another account',
    nothing: 'Nothing here',
    notNow: what => `Cannot show ${what} at the moment`,
    again: ' It is tried again every few seconds.'
  },

  account: {
    title: 'Account',
    signIn: 'Sign in',
    signedIn: 'You are signed in as ',
    token: 'You are signed out when this tab is closed, or after 12 hours.',
    stay: 'Stay signed in on this device',
    stays: 'You stay signed in on this device for 30 days.',
    signOut: 'Sign out',
    account: 'Account',
    password: 'Password',
    busy: 'Signing in…',
    withToken: 'With a token',
    ofToken: 'the holder of a token',
    aToken: 'Token',
    use: 'Use it'
  }
};
