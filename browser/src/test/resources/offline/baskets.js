// @ts-check
// Runs in the kitchen's page. Fills seeded baskets from a menu, and compares what the page computes with the server's answers.

/** @type {(restaurantId: string, count: number) => Promise<{compared: Record<string, number>, differences: string[]}>} */
export async function compareBaskets(restaurantId, count) {
  const [terms, {addUp}, {withTax}, {chargedOf}, {described}, {kitchenNamesIn}, {linesOf}, {inCash}, {identityOf}, {ask, get, newKey, post}] = await Promise.all(
    ['dishes/dish-terms', 'orders/staff-price', 'orders/staff-tax', 'offline/device-orders', 'orders/staff-line', 'orders/staff-kitchen-names',
      'orders/basket', 'payments/in-person', 'offline/order-id', 'shared/api']
      .map(file => Reflect.get(window, '$modules').load(`${file}.js`)));
  const [menu, {cashStepPence}, ofStaff, settings] = await Promise.all(['menu', 'payments', 'menu/items', 'vat'].map(part => get(`/v1/restaurants/${restaurantId}/${part}`)));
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
    const table = settings.added && service === 'COLLECTION' ? oneOf([undefined, '7']) : undefined;
    const {quote} = await (table ? ask('/v1/counter-orders/quotes', {...request, table}) : ask('/v1/telephone-orders/quotes', {...request, service, postcode: 'DH1 3LE'}));
    // The dish dialog prevents some combinations that this picks, and a dish can be limited to other hours.
    if (!quote.orderable) {
      continue;
    }
    // Offline, staff type in the fees of a delivery.
    const listed = addUp(lines.map(line => described(line, menu, kitchenNamesIn(ofStaff))), service, quote.deliveryFeePence, (await get('/v1/settings')).serviceFee);
    const own = settings.added ? withTax(listed, lines, {menu, settings}, {service, table}) : listed;
    /** @type {(prices: any) => unknown[]} */
    const amounts = prices => [prices.totalPence, prices.addedTax, ...prices.lines.map((/** @type {any} */ line) => line.unitPricePence)];
    // The tax on one typed fee can be a cent from that on the quote's two, so it is compared with what the server books for it.
    const booked = settings.added && service === 'DELIVERY' && await post('/v1/device-orders', {charged: {...chargedOf(own), cashStepPence},
      telephone: {...request, service, postcode: 'DH1 3LE', deliverTo: {name: 'Ada', line1: '1 North Road', phone: '0191 496 0000'}, paymentMethod: 'CASH'}}, {key: newKey()});
    const [here, there] = [own, booked || quote].map(prices => [...amounts(prices), ...prices.lines.map(wordsOf)]);
    if (service === 'COLLECTION') {
      const key = newKey();
      // A device charges its own prices without a connection, and the quote's with one.
      const charged = settings.added ? {...chargedOf(oneOf([own, quote])), cashStepPence} : undefined;
      const sale = await post('/v1/device-orders', {counter: {...request, table, paymentMethod: 'CASH', handedOver: true}, charged}, {key});
      here.push(inCash(own.totalPence, cashStepPence), identityOf(restaurantId, key), own.addedTax);
      there.push(sale.payment.collectedPence, {id: sale.id, number: sale.number}, sale.addedTax);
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
