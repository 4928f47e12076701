// Runs before anything is drawn, so that the page does not begin in the wrong colours.
try {
  const chosen = localStorage.getItem('touchline.theme');
  if (chosen === 'light' || chosen === 'dark') document.documentElement.dataset.theme = chosen;
} catch {
  // Storage is not allowed: the system's colours it is.
}

// A visitor's table is on its way while the rest of the page loads; data.js takes it from here.
try {
  const [, league, season] = /^\/league\/([^/]+)\/([^/]+)\/table$/u.exec(location.pathname) ?? [];
  if (league && ![sessionStorage, localStorage].some(x => x.getItem('touchline.token'))) {
    const url = `/v1/leagues/${league}/seasons/${season}/table`;
    const controller = new AbortController();
    setTimeout(() => controller.abort(), 5000);
    const reply = fetch(url, {
      headers: { Accept: 'application/json' },
      cache: 'no-store',
      signal: controller.signal
    });
    const whole = reply.then(async x => (x.ok ? new Response(await x.text(), x) : null));
    Object.assign(globalThis, { earlyReplies: new Map([[url, whole.catch(() => null)]]) });
  }
} catch {
  // Then it is asked for later.
}
