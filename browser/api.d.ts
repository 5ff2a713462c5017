// "npm run types" writes this module from docs/openapi.yaml.
import type {components} from './target/openapi.js';

declare global {
  /** What Leaflet's script puts into window.L. */
  type Leaflet = typeof import('leaflet');

  /** A schema of docs/openapi.yaml, such as Api<'Order'>. Scripts use it without an import. */
  type Api<Name extends keyof components['schemas']> = components['schemas'][Name];
}
