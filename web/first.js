// Runs before anything is drawn, so that the page does not begin with the wrong colours or content.
try {
  const { dataset } = document.documentElement;
  const chosen = localStorage.getItem('touchline.theme');
  if (chosen === 'light' || chosen === 'dark') dataset.theme = chosen;
  // The server wrote the page for a visitor who is not signed in, and did not see what follows "#".
  const isSignedIn = [sessionStorage, localStorage].some(x => x.getItem('touchline.token'));
  const hasTeam = location.pathname === '/' && JSON.parse(localStorage.getItem('touchline.team') ?? 'null');
  if (isSignedIn || hasTeam || location.hash.startsWith('#/')) dataset.personal = '';
} catch {
  // Storage is not allowed, so there are no choices to apply.
}
