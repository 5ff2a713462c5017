// Runs before the page is first drawn, and long before the modules on a slow network. So it is small and imports nothing.

// The content policy forbids styles in the markup, so an element carries the shop's colour.
customElements.define('shop-colour', class extends HTMLElement {
  connectedCallback() {
    const colour = this.dataset.colour;
    const parts = colour.match(/[0-9a-f]{2}/gi).map(hex => parseInt(hex, 16));
    // Relative luminance, as WCAG defines it. At 0.179, black and white both have a contrast of 4.58.
    const [red, green, blue] = parts.map(part => part <= 10 ? part / 3294.6 : ((part / 255 + 0.055) / 1.055) ** 2.4);
    const isLight = 0.2126 * red + 0.7152 * green + 0.0722 * blue > 0.179;
    this.paint(colour, isLight ? '#000' : '#fff', `rgb(${parts.join(' ')} / 12%)`);
  }

  disconnectedCallback() {
    this.paint('', '', '');
  }

  paint(...values) {
    ['--accent', '--on-accent', '--accent-soft'].forEach((name, index) => document.documentElement.style.setProperty(name, values[index]));
  }
});

// The server does not see the fragment, so it sends the shop even if another view is wanted.
document.documentElement.classList.toggle('elsewhere', /^#\/./.test(location.hash));

// A button that is tapped too early shows that it waits. customer-menu.js then does what was asked for.
document.addEventListener('click', event => event.target.closest('.shop:not([data-live]) button')?.setAttribute('aria-busy', 'true'));
