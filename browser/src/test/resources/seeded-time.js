// @ts-check
// Virtual time and seeded randomness, for the schedules that run the pages' queues in Node.

const {process, setImmediate} = /** @type {any} */ (globalThis);

/** @type {<T>(value: T) => T} */
export const copyOf = value => value && JSON.parse(JSON.stringify(value));

export class SeededTime {
  now = 0;
  /** @type {{at: number, ring: () => void}[]} */
  timers = [];

  /** @param {number} seed */
  constructor(seed) {
    this.state = Math.imul(seed, 2_654_435_761);
  }

  /** @param {number} bound */
  random(bound) {
    this.state = (Math.imul(this.state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor(this.state / 2 ** 32 * bound);
  }

  /** @type {(millis: number, tab?: {isAlive: boolean}) => Promise<void>} It never ends in a tab that is gone. */
  after(millis, tab) {
    return new Promise(done => this.timers.push({at: this.now + millis, ring: () => tab?.isAlive === false || done()}));
  }

  /** @param {number} millis */
  async pass(millis) {
    const end = this.now + millis;
    for (;;) {
      await new Promise(setImmediate);
      this.timers.sort((one, other) => one.at - other.at);
      if (!(this.timers[0]?.at <= end)) {
        this.now = end;
        return;
      }
      this.now = this.timers[0].at;
      this.timers.shift()?.ring();
    }
  }
}

/** @param {(seed: number) => Promise<Iterable<string>>} run returns the promises that are broken. The program's argument is the number of seeds */
export async function runSeeds(run) {
  for (let seed = 1; seed <= Number(process.argv[2]); seed++) {
    [...await run(seed)].forEach(promise => console.log(`seed ${seed}: ${promise}`));
  }
}
