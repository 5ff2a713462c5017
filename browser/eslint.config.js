import css from '@eslint/css';
import js from '@eslint/js';
import globals from 'globals';
import compatible from './compatible.js';

const missing = (selector, what) => ({selector, message: `${what} is missing in safari 15.`});

const OLD_BROWSERS = [
  missing('StaticBlock', 'A static block'),
  missing(':matches(AwaitExpression, ForOfStatement[await=true]):not(:function *)', 'Await outside a function'),
  missing(':matches(Literal[regex.pattern=/\\(\\?<[=!]/], [callee.name=RegExp] Literal[value=/\\(\\?<[=!]/])', 'Lookbehind')];

/** The front end joins the modules line by line, without a parser: see JavaScriptModule.java. */
const BUNDLES = [
  ['ImportDefaultSpecifier, ImportNamespaceSpecifier, ImportDeclaration[specifiers.length=0]', 'Import names, as in import {a, b as c}.'],
  ['ExportDefaultDeclaration, ExportAllDeclaration, ExportNamedDeclaration[declaration=null][source=null]', 'Export a declaration, or names from a module.'],
  ['ExportNamedDeclaration > :matches([kind!=const][declarations], [declarations.length>1], [declarations.0.id.type=/Pattern/], [generator=true])',
    'Export one constant, plain function or class.'],
  ['ImportExpression:not([source.raw=/^\'\\./]), MetaProperty[meta.name=import]', 'Import a relative path in single quotes.'],
  [':matches(TemplateElement[value.raw=/\\n/], Literal[raw=/\\n/])', 'Write a string on one line.'],
].map(([selector, advice]) => ({selector, message: `This cannot be bundled. ${advice}`}));

const TRANSLATION = 'CallExpression[callee.name=/^t(Parts)?$/]';
/** Strings that begin like a sentence, and capitalised words in an element. Lower-case fragments show only in the pseudo-language. */
const TEXT = `:matches(Literal[value=/^ ?[A-Z][a-z’]+[,:]? [a-z]/], TemplateElement[value.raw=/^ ?[A-Z][a-z’]+[,:]? |[a-z] [a-z]+ [a-z]/],
  CallExpression[callee.name=/^(h|button|field|checkbox|radio)$/] > Literal[value=/^[A-Z][a-z]/])`.replace('\n', '');
const CATALOGUE = [
  {selector: `${TEXT}:not(${TRANSLATION} > *, NewExpression[callee.name=Error] *, BinaryExpression[operator="==="] > *, [key.name=Authorization] *)`,
    message: 'This text is not in the catalogue. Use t().'},
  {selector: `${TRANSLATION} > :first-child:not(Literal[raw=/^'/])`, message: 'The server finds a key only if it is one string in single quotes.'}];

const inWeb = paths => paths.map(path => `**/web/${path}.js`);

export default [
  {
    files: ['**/*.js'],
    plugins: {compatible},
    // The oldest browsers know the syntax of 2022, but for the three exceptions below.
    languageOptions: {ecmaVersion: 2022, globals: globals.browser},
    rules: {
      ...js.configs.recommended.rules,
      'compatible/scripts': 'error',
      'no-restricted-syntax': ['error', ...OLD_BROWSERS],
    },
  },
  {
    files: inWeb(['**/*']),
    ignores: inWeb(['module-loader']),
    rules: {'no-restricted-syntax': ['error', ...OLD_BROWSERS, ...BUNDLES]},
  },
  {
    files: inWeb(['**/*']),
    // The cluster page is English, the service worker has no catalogue, and orders store their reasons in English.
    ignores: inWeb(['diagram/*', 'cluster', 'cluster/*', 'module-loader', 'service-worker', 'shared/{i18n,reasons}']),
    rules: {'no-restricted-syntax': ['error', ...OLD_BROWSERS, ...BUNDLES, ...CATALOGUE]},
  },
  {
    files: ['**/*.css'],
    language: 'css/css',
    plugins: {css, compatible},
    // Without these, a page only looks a little plainer.
    rules: {'compatible/styles': ['error', {harmless: ['accent-color', 'cursor']}]},
  },
];
