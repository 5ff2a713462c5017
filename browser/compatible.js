// ESLint rules that report what the oldest supported browsers lack, according to MDN's compatibility data.
//
// They read that data directly, because ESLint's own rule for CSS knows years but not versions, and because a method such
// as findLast must be found whatever it is called on.

import {createRequire} from 'node:module';

const {api, css, javascript: {builtins}} = createRequire(import.meta.url)('@mdn/browser-compat-data');

const OLDEST = {safari: 15, safari_ios: 15, chrome: 100, chrome_android: 100};

/** The browsers that lack a feature. None for a feature that the data does not know. */
function lacking(feature) {
  const has = (support, version) => [support].flat().some(each => !each.prefix && !each.alternative_name && !each.flags
    && versionOf(each.version_added) <= version && !(versionOf(each.version_removed) <= version));
  return Object.entries(feature?.__compat ? OLDEST : {})
    .filter(([browser, version]) => !has(feature.__compat.support[browser], version)).map(each => each.join(' '));
}

/** NaN for "never". */
const versionOf = text => parseFloat(String(text).replace('≤', ''));

const entry = (features, name) => features && Object.hasOwn(features, name) ? features[name] : undefined;

const reporter = context => (node, name, feature) => {
  if (lacking(feature).length > 0) {
    context.report({node, message: `${name} is missing in ${lacking(feature).join(', ')}.`});
  }
};

/** By name, the members that no type has in all browsers. A type that is missing itself is reported where it is named. */
function missingMembers() {
  const all = [...Object.entries(api), ...Object.entries(builtins)]
    .filter(([type, feature]) => lacking(feature).length === 0 || /^HTML.*Element$/.test(type))
    .flatMap(([, feature]) => Object.entries(feature));
  const present = new Set(all.filter(([, feature]) => lacking(feature).length === 0).map(([name]) => name));
  return new Map(all.filter(([name]) => !present.has(name)));
}

const MISSING_MEMBERS = missingMembers();
const INSTANCES = {window: 'Window', document: 'Document', navigator: 'Navigator', crypto: 'Crypto', performance: 'Performance',
  history: 'History', location: 'Location', screen: 'Screen'};

const globalFeature = name => entry(api, name) ?? entry(builtins, name) ?? entry(api.Window, name);

function memberFeature(owner, name) {
  const type = globalFeature(entry(INSTANCES, owner) ?? owner);
  return entry(type, `${name}_static`) ?? entry(type, name) ?? (['window', 'globalThis'].includes(owner) ? globalFeature(name) : undefined);
}

/** Whether the code asks if the feature is there: x?.y, x?.(), x ?? y, x && y, !x, typeof x, if (x). */
function isAskedFor(node) {
  const {parent} = node;
  return parent.type === 'ChainExpression' ? isAskedFor(parent)
    : (parent.optional && (parent.object ?? parent.callee) === node) || parent.test === node
      || (parent.type === 'LogicalExpression' && parent.left === node) || ['!', 'typeof'].includes(parent.operator);
}

const scripts = {
  create(context) {
    const report = reporter(context);
    const globals = new Set();
    return {
      Program(program) {
        const scope = context.sourceCode.getScope(program);
        [...scope.through, ...scope.variables.flatMap(variable => variable.references)].forEach(({identifier}) => globals.add(identifier));
        [...globals].filter(node => !isAskedFor(node)).forEach(node => report(node, node.name, globalFeature(node.name)));
      },
      'MemberExpression[computed=false][property.type=Identifier]'(node) {
        const {object, property: {name}, parent} = node;
        const known = globals.has(object) ? memberFeature(object.name, name) : undefined;
        // Fields of our own data have all kinds of names, so of unknown objects only calls count.
        if (!isAskedFor(node) && (known || parent.callee === node)) {
          report(node, known ? `${object.name}.${name}` : name, known ?? MISSING_MEMBERS.get(name));
        }
      },
      'CallExpression[callee.property.name=/^(querySelector|querySelectorAll|closest|matches)$/]'(node) {
        for (const [text, name] of context.sourceCode.getText(node.arguments[0]).matchAll(/:([a-z-]+)/g)) {
          report(node, text, entry(css.selectors, name));
        }
      },
    };
  },
};

/** The data groups units, such as viewport_percentage_units_dynamic. */
function unitFeature(unit) {
  const size = {d: 'dynamic', l: 'large', s: 'small'}[/^([dls])v(h|w|i|b|min|max)$/.exec(unit)?.[1]];
  return entry(css.types.length, size ? `viewport_percentage_units_${size}` : unit.startsWith('cq') ? 'container_query_length_units' : unit);
}

const functionFeature = name => [css.types, css.types.color, css.types.image, css.types.gradient].map(types => entry(types, name)).find(Boolean);

const styles = {
  meta: {schema: [{type: 'object', properties: {harmless: {type: 'array'}}}]},
  create(context) {
    const {sourceCode, options: [{harmless = []} = {}]} = context;
    const declarationOf = node => [node, ...sourceCode.getAncestors(node)].find(each => each.type === 'Declaration');
    // Browsers skip what they do not know, so an earlier declaration of the same property serves them.
    const hasFallback = declaration => declaration && [...sourceCode.getParent(declaration).children ?? []]
      .find(each => each.property === declaration.property) !== declaration;
    const report = (node, name, feature) => {
      const isAsked = sourceCode.getAncestors(node).some(each => each.type === 'Atrule' && each.name === 'supports');
      if (!isAsked && !harmless.includes(name) && !hasFallback(declarationOf(node))) {
        reporter(context)(node, name, feature);
      }
    };
    return {
      Declaration: node => report(node, node.property, entry(css.properties, node.property)),
      'Declaration Identifier'(node) {
        const {property} = declarationOf(node);
        harmless.includes(property) || report(node, `${property}: ${node.name}`, entry(entry(css.properties, property), node.name));
      },
      Dimension: node => report(node, node.unit, unitFeature(node.unit)),
      Function: node => report(node, `${node.name}()`, functionFeature(node.name)),
      PseudoClassSelector: node => report(node, `:${node.name}`, entry(css.selectors, node.name)),
      PseudoElementSelector: node => report(node, `::${node.name}`, entry(css.selectors, node.name)),
      'Rule Rule': node => report(node, 'Nesting', css.selectors.nesting),
      Atrule: node => report(node, `@${node.name}`, entry(css['at-rules'], node.name)),
      Feature: node => report(node, node.name, entry(css['at-rules'].media, node.name)),
      FeatureRange: node => report(node, 'A range in a media query', css['at-rules'].media.range_syntax),
    };
  },
};

export default {rules: {scripts, styles}};
