// The rules with which tools/check lints the page, tests, tools and benchmarks: faults, and the size of the page's code.
import js from '@eslint/js';
import globals from 'globals';

const faults = {
  ...js.configs.recommended.rules,
  'array-callback-return': 'error',
  'no-constructor-return': 'error',
  'no-self-compare': 'error',
  'no-template-curly-in-string': 'error',
  'no-unmodified-loop-condition': 'error',
  'no-unreachable-loop': 'error',
  'no-var': 'error',
  eqeqeq: 'error'
};

// Debian 12 has Node.js 18, which lacks these.
const newerThanNode18 = [
  ...['toSorted', 'toReversed', 'toSpliced', 'with', 'isWellFormed', 'toWellFormed'].map(property => ({ property })),
  { object: 'Array', property: 'fromAsync' },
  { object: 'Map', property: 'groupBy' },
  { object: 'Object', property: 'groupBy' },
  { object: 'Promise', property: 'withResolvers' }
].map(entry => ({ ...entry, message: 'Node.js 18 does not have it.' }));

export default [
  { ignores: ['**/vendor/**'] },
  { files: ['web/**/*.js'], languageOptions: { globals: globals.browser }, rules: faults },
  {
    files: ['web/**/*.js'],
    rules: {
      'max-lines-per-function': ['error', { max: 80 }],
      'max-lines': ['error', { max: 300, skipBlankLines: true, skipComments: true }]
    }
  },
  {
    files: ['bench/**/*.mjs', 'tests/**/*.mjs', 'tools/**/*.mjs'],
    // Some of their functions are run by the browser.
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
    rules: {
      ...faults,
      'no-restricted-globals': ['error', { name: 'crypto', message: 'In Node.js 18, import it from node:crypto.' }],
      'no-restricted-properties': ['error', ...newerThanNode18]
    }
  }
];
