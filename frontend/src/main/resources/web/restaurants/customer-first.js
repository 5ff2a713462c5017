// A small script that blocks the first paint, and so imports nothing. It applies the shop's colour, and marks buttons that are
// tapped before the main scripts have loaded.

// The content policy forbids styles in the markup, so an element carries the shop's colour.
customElements.define('shop-colour', class extends HTMLElement {
  connectedCallback() {
    const colour = this.dataset.colour;
    const parts = colour.match(/[0-9a-f]{2}/gi).map(hex => parseInt(hex, 16));
    // Relative luminance, as WCAG defines it.
    const luminance = rgb => rgb.map(part => part <= 10 ? part / 3294.6 : ((part / 255 + 0.055) / 1.055) ** 2.4)
      .reduce((sum, part, index) => sum + part * [0.2126, 0.7152, 0.0722][index], 0);
    const towards = (end, isEnough) => Array.from({length: 21}, (_, step) => parts.map(part => Math.round(part + (end - part) * step / 20)))
      .find(rgb => isEnough(luminance(rgb))).join(' ');
    // Lines need a contrast of 3 with the page. So a pale colour gets darker by day, and a dark one lighter by night.
    const day = towards(0, it => it <= 0.24);
    const night = towards(255, it => it >= 0.24);
    // At 0.179, black and white both have a contrast of 4.58.
    this.paint(colour, luminance(parts) > 0.179 ? '#000' : '#fff', `rgb(${day})`, `rgb(${parts.join(' ')} / 12%)`, `rgb(${night})`, `rgb(${night} / 14%)`);
  }

  disconnectedCallback() {
    this.paint();
  }

  paint(...values) {
    ['--accent', '--on-accent', '--day-line', '--day-soft', '--night-line', '--night-soft']
      .forEach((name, index) => document.documentElement.style.setProperty(name, values[index] ?? ''));
  }
});

// The server does not see the fragment, so it sends the shop even if another view is wanted.
document.documentElement.classList.toggle('elsewhere', /^#\/./.test(location.hash));

// A button that is tapped too early shows that it waits. customer-menu.js then does what was asked for.
document.addEventListener('click', event => event.target.closest('.shop:not([data-live]) button')?.setAttribute('aria-busy', 'true'));
