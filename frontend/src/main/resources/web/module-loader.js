// @ts-check
// Begins a page's first bundle, and does the browser's work for the modules in the bundles: each runs once, when it is first imported.
// A test, or the browser's console, gets a module of the running page with $modules.load('shared/api.js').

Reflect.set(window, '$modules', new class {
  /** @type {Map<string, () => object>} */
  #bodies = new Map();
  /** @type {Map<string, object>} */
  #exports = new Map();

  /**
   * @param {string} path
   * @param {() => object} body runs the module, and returns its exports
   */
  define(path, body) {
    this.#bodies.set(path, body);
  }

  /**
   * Stands for an import declaration.
   *
   * @param {string} path
   */
  get(path) {
    const body = this.#bodies.get(path);
    if (!body) {
      throw new Error(`This page has no module ${path}`);
    }
    if (!this.#exports.has(path)) {
      this.#exports.set(path, body());
    }
    return this.#exports.get(path);
  }

  /**
   * Stands for a dynamic import.
   *
   * @param {string} path
   */
  async load(path) {
    const later = document.querySelector('[data-later-src]')?.getAttribute('data-later-src');
    // Even a module that is here waits, so that the module that asks for it can finish first.
    await (later && !this.#bodies.has(path) && import(later));
    return this.get(path);
  }
}());
