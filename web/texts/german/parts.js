// The German texts of the pages for people who are signed in.
export const parts = {};
