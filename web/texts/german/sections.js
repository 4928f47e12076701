// The German texts of the public pages that are loaded on demand, by the name of their module in
// site/texts/.

export const sections = {};
