// The sticky row of menu categories. It highlights the category in view, and scrolls to a category when it is tapped.

/** A section counts as being read when its top is this near the row. */
const NEAR_PIXELS = 24;

export class Headings {
  constructor(root, leaving) {
    this.tools = root.querySelector('.menu-tools');
    this.row = root.querySelector('.jump');
    this.sections = [...root.querySelectorAll('.category')];
    this.jumped = null;
    addEventListener('scroll', () => this.follow(), {passive: true, signal: leaving});
    requestAnimationFrame(() => this.follow());
  }

  jumpTo(index) {
    const section = this.sections[index];
    section.firstElementChild.focus({preventScroll: true});
    scrollBy(0, section.getBoundingClientRect().top - this.tools.offsetHeight);
    // The last sections may be too short to reach the top.
    this.jumped = {index, at: scrollY};
    this.follow();
  }

  /** After dishes were hidden, those that are left begin right below the row. */
  rewind() {
    scrollBy(0, Math.min(0, this.tools.parentElement.getBoundingClientRect().top));
    this.jumped = null;
    this.follow();
  }

  follow() {
    const line = this.tools.getBoundingClientRect().bottom + NEAR_PIXELS;
    const shown = this.sections.filter(section => !section.hidden);
    const read = shown.filter(section => section.getBoundingClientRect().top <= line).pop() ?? shown[0];
    const chip = this.row.children[this.jumped?.at === scrollY ? this.jumped.index : this.sections.indexOf(read)];
    if (chip && !chip.hasAttribute('aria-current')) {
      this.row.querySelector('[aria-current]')?.removeAttribute('aria-current');
      chip.setAttribute('aria-current', 'true');
      this.row.scrollLeft = chip.offsetLeft - (this.row.clientWidth - chip.offsetWidth) / 2;
    }
  }
}
