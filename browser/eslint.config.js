import css from '@eslint/css';
import js from '@eslint/js';
import globals from 'globals';
import compatible from './compatible.js';

const missing = (selector, what) => ({selector, message: `${what} is missing in safari 15.`});

export default [
  {
    files: ['**/*.js'],
    plugins: {compatible},
    // The oldest browsers know the syntax of 2022, but for the three exceptions below.
    languageOptions: {ecmaVersion: 2022, globals: globals.browser},
    rules: {
      ...js.configs.recommended.rules,
      'compatible/scripts': 'error',
      'no-restricted-syntax': ['error',
        missing('StaticBlock', 'A static block'),
        missing(':matches(AwaitExpression, ForOfStatement[await=true]):not(:function *)', 'Await outside a function'),
        missing(':matches(Literal[regex.pattern=/\\(\\?<[=!]/], [callee.name=RegExp] Literal[value=/\\(\\?<[=!]/])', 'Lookbehind')],
    },
  },
  {
    files: ['**/*.css'],
    language: 'css/css',
    plugins: {css, compatible},
    // Without these, a page only looks a little plainer.
    rules: {'compatible/styles': ['error', {harmless: ['accent-color', 'cursor']}]},
  },
];
