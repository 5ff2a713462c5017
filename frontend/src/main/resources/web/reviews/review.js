// The reviews of a restaurant, and the form to write one.

import {put} from '../shared/api.js';
import {field, fill, h, notice} from '../shared/dom.js';
import {clock, plural, typed, when} from '../shared/format.js';

/** The form for reviewing a completed order. A later review replaces the first. */
export function reviewForm(path) {
  const stars = h('div', {class: 'stars'}, [1, 2, 3, 4, 5].map(value =>
    h('label', {class: 'choice'}, h('input', {type: 'radio', name: 'stars', value: String(value), required: true}), `${value} ★`)));
  const text = field('Comment (optional)', {tag: 'textarea', id: 'review-text', rows: 2});
  const said = h('div', {'aria-live': 'polite', id: 'review-said'});
  const form = h('form', {class: 'panel', onsubmit: async event => {
    event.preventDefault();
    const words = text.input.value.trim();
    const chosen = Number(new FormData(form).get('stars'));
    try {
      await put(`${path}/review`, {stars: chosen, ...(words && {text: words})});
      fill(said, notice('good', h('p', {}, 'Thank you. Your review is published. To change it, send it again.')));
    } catch (problem) {
      fill(said, notice('bad', h('p', {}, problem.message)));
    }
  }},
  h('h2', {}, 'How was it?'),
  h('fieldset', {}, h('legend', {}, 'Stars'), stars), text, said,
  h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main', id: 'review'}, 'Send review')));
  return form;
}

export function reviewList(reviews) {
  return h('section', {'aria-labelledby': 'reviews'},
    h('h2', {id: 'reviews'}, 'Reviews'),
    reviews.items.length === 0 && h('p', {class: 'soft'}, 'None yet.'),
    h('ul', {class: 'plain'}, reviews.items.map(review => h('li', {class: 'panel'},
      h('p', {}, h('span', {'aria-hidden': 'true'}, '★'.repeat(review.stars) + '☆'.repeat(5 - review.stars)),
        h('span', {class: 'unseen'}, plural(review.stars, 'star')), ` ${typed(review.by)}, `, h('time', {datetime: review.at, title: clock(review.at)}, when(review.at))),
      review.text && h('p', {class: 'typed'}, review.text)))));
}
