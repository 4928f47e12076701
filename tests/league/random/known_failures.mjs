// Faults that are not fixed yet, each declared with `knownFailure` from findings.mjs. An entry allows only the
// differences that its own cause explains. There are none at present.
