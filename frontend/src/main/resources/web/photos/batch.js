// A batch of photo uploads: sends the files one at a time and assigns them to dishes. It keeps running while a different view
// is shown, because a kitchen cannot leave its orders for minutes.

import {onSession} from '../shared/api.js';
import {photoOrNull, setDishPhoto} from './dish-photos.js';
import {dishNamedBy} from './matching.js';
import {uploadPhoto} from './upload.js';

const batches = new Map();

/**
 * An entry is {file, state, picture, dish, replaced, suggested, problem}. Its state is waiting, sending, failed, loose (stored,
 * but without a dish), giving or given.
 */
class Batch {
  entries = [];
  dishes = [];
  pictures = new Map();
  isSending = false;
  /** Hears of each entry that changes. */
  listener = () => {};

  constructor(restaurantId) {
    this.restaurantId = restaurantId;
  }

  count(...states) {
    return this.entries.filter(entry => states.includes(entry.state)).length;
  }

  get unfinished() {
    return this.entries.length - this.count('given');
  }

  add(files) {
    for (const file of files) {
      const entry = {file};
      this.entries.push(entry);
      this.send(entry);
    }
  }

  send(entry) {
    this.change(entry, {state: 'waiting', problem: null});
    this.sendNext();
  }

  leaveOut(entry) {
    this.entries = this.entries.filter(each => each !== entry);
    this.change(entry, {state: 'dropped'});
  }

  /** If the photo was at another dish, that one gets back what it had before. */
  async give(entry, dish) {
    const {state, dish: wrong, replaced} = entry;
    this.change(entry, {state: 'giving', problem: null});
    try {
      if (wrong && this.pictures.get(wrong.id) === entry.picture) {
        await this.set(wrong, replaced);
      }
      const before = photoOrNull(this.pictures.get(dish.id));
      await this.set(dish, entry.picture);
      // A photo of this batch that loses its place needs another dish. So it is not put back later.
      const ousted = this.entries.find(other => other !== entry && other.dish?.id === dish.id);
      ousted && this.change(ousted, {state: 'loose', dish: null, suggested: null});
      this.change(entry, {state: 'given', dish, replaced: ousted ? ousted.replaced : before});
    } catch (problem) {
      const isThere = wrong && this.pictures.get(wrong.id) === entry.picture;
      this.change(entry, isThere ? {state, problem} : {state: 'loose', dish: null, suggested: dish, problem});
    }
  }

  async set(dish, picture) {
    await setDishPhoto(this.restaurantId, dish.id, picture);
    this.pictures.set(dish.id, picture);
  }

  async sendNext() {
    const entry = this.entries.find(each => each.state === 'waiting');
    if (!entry || this.isSending) {
      return;
    }
    this.isSending = true;
    this.change(entry, {state: 'sending'});
    try {
      entry.picture = await uploadPhoto(this.restaurantId, entry.file);
      await this.place(entry);
    } catch (problem) {
      this.change(entry, {state: 'failed', problem});
    }
    this.isSending = false;
    this.sendNext();
  }

  /** A name alone never replaces a photo. */
  async place(entry) {
    const dish = dishNamedBy(entry.file.name, this.dishes);
    const present = dish && photoOrNull(this.pictures.get(dish.id));
    if (dish && !present) {
      await this.give(entry, dish);
    } else {
      this.change(entry, {state: 'loose', suggested: dish});
    }
  }

  change(entry, news) {
    Object.assign(entry, news);
    this.listener(entry);
  }
}

export function batchOf(restaurantId) {
  if (!batches.has(restaurantId)) {
    batches.set(restaurantId, new Batch(restaurantId));
  }
  return batches.get(restaurantId);
}

// After a session has expired, the same person logs in and tries the failed files again.
onSession((account, why) => {
  if (!account && why !== 'expired') {
    batches.forEach(batch => batch.entries.forEach(entry => batch.leaveOut(entry)));
  }
});

window.addEventListener('beforeunload', event => {
  if ([...batches.values()].some(batch => batch.unfinished > 0)) {
    event.preventDefault();
    event.returnValue = true;
  }
});
