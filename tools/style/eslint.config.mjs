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
    rules: faults
  }
];
