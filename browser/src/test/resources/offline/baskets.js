// @ts-check
// Runs in the kitchen's page. Fills seeded baskets from a menu, and compares what the page computes with the server's answers.

/** @type {(restaurantId: string, count: number) => Promise<{compared: Record<string, number>, differences: string[]}>} */
export async function compareBaskets(restaurantId, count) {
  const [terms, {addUp}, {described}, {kitchenNamesIn}, {linesOf}, {inCash}, {identityOf}, {ask, get, newKey, post}] = await Promise.all(
    ['dishes/dish-terms', 'orders/staff-price', 'orders/staff-line', 'orders/staff-kitchen-names', 'orders/basket', 'payments/in-person', 'offline/order-id', 'shared/api']
      .map(file => import(`/assets/${file}.js`)));
  const [menu, {cashStepPence}, ofStaff] = await Promise.all(['menu', 'payments', 'menu/items'].map(part => get(`/v1/restaurants/${restaurantId}/${part}`)));
  let state = 1;
  /** @param {number} bound */
  const random = bound => Math.floor((state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32 * bound);
  /** @type {(list: any[]) => any} */
  const oneOf = list => list[random(list.length)];

  /** @type {(dish: any) => any[]} */
  function choicesFor(dish) {
    const variant = oneOf(terms.variantsOf(dish));
    return dish.options.flatMap((/** @type {any} */ whole) => {
      const option = terms.optionFor(dish, whole, variant);
      const wanted = option.choices.length === 0 ? 0 : Math.min(option.max, option.min + random(3) + (option.free ?? 0));
      const picks = option.variants ? [variant] : Array.from({length: wanted}, () => oneOf(option.choices));
      return picks.filter((choice, index) => picks.slice(0, index).filter(other => other === choice).length < terms.timesAllowed(option, choice)).map(choice => {
        const part = terms.partOf(menu, choice);
        return part ? {...choice, part, own: choicesFor(part)} : {...terms.withPizza(menu, choice), side: choice.rules?.halfPrice && oneOf([undefined, 'left', 'right'])};
      });
    });
  }

  /** @type {(line: any) => unknown[]} What the board and the ticket show of a line. */
  const wordsOf = ({choices, variant, parts = [], kitchen}) => [choices, variant, parts.map((/** @type {any} */ part) => [part.name, part.choice, part.choices]), kitchen];
  const dishes = menu.categories.flatMap((/** @type {any} */ category) => category.items);
  /** @type {Record<string, number>} By what a line has, how many lines were compared. */
  const compared = {};
  const differences = [];
  for (let round = 0; round < count; round++) {
    const picked = Array.from({length: 1 + random(3)}, () => oneOf(dishes)).map(dish => ({dish, choices: choicesFor(dish)}));
    const lines = picked.map(({dish, choices}) => terms.lineOf(dish, choices, 1 + random(3)));
    const service = oneOf(['COLLECTION', 'DELIVERY']);
    const request = {restaurantId, lines: linesOf({lines})};
    const {quote} = await ask('/v1/telephone-orders/quotes', {...request, service, postcode: 'DH1 3LE'});
    // The dish dialog prevents some combinations that this picks, and a dish can be limited to other hours.
    if (!quote.orderable) {
      continue;
    }
    // Offline, staff type in the fees of a delivery.
    const own = addUp(lines.map(line => described(line, menu, kitchenNamesIn(ofStaff))), service, service === 'DELIVERY' ? quote.deliveryFeePence + quote.serviceFeePence : 0);
    /** @type {(prices: any) => unknown[]} */
    const amounts = prices => [prices.totalPence, ...prices.lines.map((/** @type {any} */ line) => line.unitPricePence)];
    const [here, there] = [own, quote].map(prices => [...amounts(prices), ...prices.lines.map(wordsOf)]);
    if (service === 'COLLECTION') {
      const key = newKey();
      const sale = await post('/v1/device-orders', {counter: {...request, paymentMethod: 'CASH', handedOver: true}}, {key});
      here.push(inCash(own.totalPence, cashStepPence), identityOf(restaurantId, key));
      there.push(sale.payment.collectedPence, {id: sale.id, number: sale.number});
      here.push(own.lines.map(wordsOf));
      there.push(sale.lines.map(wordsOf));
    }
    JSON.stringify(here) === JSON.stringify(there) || differences.push(JSON.stringify({service, lines: request.lines, here, there}));
    for (const [index, {dish, choices}] of picked.entries()) {
      const has = {lines: true, kitchen: quote.lines[index].kitchen, sizes: terms.variantIn(dish, choices), sides: choices.some(each => each.side), halves: terms.halfPricing(dish),
        deals: choices.some(each => each.part), free: dish.options.some((/** @type {any} */ option) => option.free) && choices.length > 3};
      Object.entries(has).filter(([, value]) => value).forEach(([name]) => (compared[name] = (compared[name] ?? 0) + 1));
    }
  }
  return {compared, differences};
}
