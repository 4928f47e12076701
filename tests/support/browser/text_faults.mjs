// Finds texts with a missing part, such as "Arrows show movement in ."

/** Runs in the browser, so it must not refer to anything outside itself. Returns sentences. */
export function textFaults() {
  const signs = {
    'an empty placeholder': /\p{L} [.,:;?](?=\s|$)|\(\s*\)|“”|„“|· +·|· *$|^ *·\s/mu,
    // A payment link's help explains {reference}.
    'an unfilled placeholder': /\{(?!reference\})[a-zA-Z_]+[,}]|\b(?:undefined|NaN|Invalid Date)\b|\[object /u
  };
  const isProse = x => x.getClientRects().length > 0 && !x.closest('pre, code, textarea, .address, .mark');
  const faults = [];
  const check = text => {
    for (const [fault, sign] of Object.entries(signs))
      if (sign.test(text.replace(/[\u2066-\u2069]/gu, ''))) faults.push(`"${text.slice(0, 120)}" has ${fault}`);
  };
  check(document.title);
  for (const x of [...document.body.querySelectorAll('*')].filter(isProse)) {
    check(x.getAttribute('aria-label') ?? '');
    const own = [...x.childNodes].filter(node => node.nodeType === Node.TEXT_NODE && node.data);
    // A browser shows the two spaces around a missing word as one.
    if (own.some(node => /\p{L} {2}\p{L}/u.test(node.data))) faults.push(`"${x.textContent}" has an empty placeholder`);
    if (own.length === 0) continue;
    // An inline element's sentence may go on outside it.
    let block = x;
    while (getComputedStyle(block).display === 'inline') block = block.parentElement;
    check(block.textContent);
  }
  return [...new Set(faults)];
}
