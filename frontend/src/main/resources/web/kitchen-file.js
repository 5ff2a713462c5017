// A menu from a file: shows what was understood before anything is saved. Also saves the menu as a file.

import {ask, get, post, withQuery} from './api.js';
import {button, field, fill, h, notice} from './dom.js';
import {plural} from './format.js';
import {saving} from './kitchen-form.js';
import {howRead, leftOut, menuTable, notUsed, refusal} from './kitchen-preview.js';
import {address, progress} from './router.js';

export async function fileView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}/menu`;
  return [h('h1', {}, 'Menu from a file'), new Reading(`${path}/import`, address('menu', id), leaving).element, asFile(`${path}/export`, id)];
}

class Reading {
  constructor(path, menu, leaving) {
    this.path = path;
    this.menu = menu;
    this.leaving = leaving;
    this.content = null;
    this.prices = '';
    this.sheet = '';
    this.columns = {};
    this.turn = 0;
    this.file = field('File', {type: 'file', id: 'menu-file',
      onchange: () => this.choose()}, 'From Excel, a till or another ordering service: CSV, Excel (.xlsx) or JSON.');
    this.found = h('div', {id: 'found', 'aria-live': 'polite'});
    this.element = [h('section', {class: 'panel', 'aria-label': 'Read a file'}, this.file), this.found];
  }

  async choose() {
    const [file] = this.file.input.files;
    this.prices = '';
    this.sheet = '';
    this.columns = {};
    // Read at once, because the file may change before it is saved.
    const content = file ? new Blob([await file.arrayBuffer()]) : null;
    if (file === this.file.input.files[0]) {
      this.content = content;
      await this.look();
    }
  }

  /** Asks what the API understands. If another file is chosen meanwhile, its answer counts. */
  async look() {
    const turn = ++this.turn;
    fill(this.found, this.content && progress('Reading the file …'));
    if (!this.content) {
      return;
    }
    let shown;
    try {
      const seen = await ask(this.address({dryRun: true}), this.content, {signal: this.leaving});
      const how = howRead(seen.reading, sheet => this.chooseSheet(sheet),
        (use, column) => this.chooseColumn(seen.reading.sheet, use, column));
      shown = seen.refused ? [this.refused(seen.refused), how] : [how, this.understood(seen)];
    } catch (problem) {
      shown = problem.document?.reason ? this.refused(problem.document.reason) : notice('bad', h('p', {}, problem.message));
    }
    if (turn === this.turn) {
      fill(this.found, shown);
    }
  }

  /** The preview and the import are asked alike, so that what is saved is what was shown. */
  address(query) {
    const url = new URL(withQuery(this.path, {...query, prices: this.prices, sheet: this.sheet}), location.href);
    Object.entries(this.columns).forEach(([use, column]) => url.searchParams.append('column', `${use}=${column}`));
    return url.pathname + url.search;
  }

  async chooseSheet(sheet) {
    this.sheet = sheet;
    this.prices = '';
    this.columns = {};
    await this.look();
    this.found.querySelector('#sheet')?.focus();
  }

  /** A column has one use, so it loses the one that was chosen for it before. */
  async chooseColumn(sheet, use, column) {
    // With other columns, another sheet might look more like a menu.
    this.sheet = sheet;
    const others = Object.entries(this.columns).filter(([, chosen]) => chosen === 'none' || chosen !== column);
    this.columns = {...Object.fromEntries(others), [use]: column};
    // Pounds or pence was said of another column.
    this.prices = use === 'price' ? '' : this.prices;
    await this.look();
    this.found.querySelector(`#column-${use}`)?.focus();
  }

  refused(reason) {
    return reason === 'PRICES_AMBIGUOUS' ? this.poundsOrPence() : notice('bad', h('p', {}, refusal(reason)));
  }

  poundsOrPence() {
    const answer = (prices, label, example) => button([h('strong', {}, label), ` ${example}`], () => {
      this.prices = prices;
      return this.look();
    }, {id: `in-${prices}`});
    return h('fieldset', {}, h('legend', {}, 'Are the prices pounds or pence?'), h('p', {}, refusal('PRICES_AMBIGUOUS')),
      h('p', {class: 'actions'}, answer('pounds', 'Pounds', '(5 is £5.00)'), answer('pence', 'Pence', '(500 is £5.00)')));
  }

  understood({dishes, left, reading}) {
    const choice = (value, label) => h('label', {class: 'choice'},
      h('input', {type: 'radio', name: 'missing', value, id: `missing-${value}`, checked: value === 'keep'}), label);
    const missing = h('fieldset', {}, h('legend', {}, 'Dishes on your menu that are not in the file'),
      choice('keep', 'They stay on the menu'), choice('leave', 'They leave the menu'));
    const read = () => ({replace: missing.querySelector('input:checked').value === 'leave'});
    const save = async ({replace}, key) => {
      const done = await post(this.address({replace}), this.content, {key});
      fill(this.found, this.saved(done));
    };
    const title = h('h2', {}, `${plural(dishes.length, 'dish', 'dishes')} understood`);
    return dishes.length === 0 ? [title, leftOut(left), notUsed(reading)]
      : saving({id: 'menu', label: 'Save the menu', read, save}, title, leftOut(left), notUsed(reading), menuTable(dishes),
        h('p', {}, 'Nothing is saved yet.'), missing);
  }

  saved({added, changed, removed, unchanged, left, reading}) {
    return [
      notice('good', h('p', {}, `Saved: ${added} added, ${changed} changed, ${removed} taken off the menu, ${unchanged} unchanged.`)),
      leftOut(left), notUsed(reading), h('p', {}, h('a', {href: this.menu, class: 'button'}, 'To the menu')),
    ];
  }
}

function asFile(path, id) {
  const said = h('div', {'aria-live': 'assertive'});
  const save = (format, label) => button(label, async () => {
    try {
      const file = await get(withQuery(path, {format}), {wantsFile: true});
      const url = URL.createObjectURL(file);
      h('a', {href: url, download: `menu-${id}.${format}`}).click();
      URL.revokeObjectURL(url);
      fill(said);
    } catch (problem) {
      fill(said, notice('bad', h('p', {}, problem.message)));
    }
  }, {id: `save-${format}`});
  return h('section', {class: 'panel', 'aria-labelledby': 'as-file'}, h('h2', {id: 'as-file'}, 'Save as file'),
    h('p', {class: 'soft'}, 'To change many dishes at once: save the menu, edit it, and read it again.'), said,
    h('p', {class: 'actions'}, save('csv', 'Save as CSV'), save('xlsx', 'Save for Excel')));
}
