// @ts-check
// Values by key in IndexedDB. Unlike localStorage, it can say that a value is on the disk.

const STORE = 'values';

export class Database {
  #name;
  #durability;
  /** @type {Promise<IDBDatabase> | null} */
  #opening = null;

  /**
   * @param {string} name
   * @param {IDBTransactionDurability} durability strict if a change must survive a power cut
   */
  constructor(name, durability) {
    this.#name = name;
    this.#durability = durability;
  }

  /** @type {(key: string) => Promise<any>} */
  async get(key) {
    return (await this.#run('readonly', store => store.get(key))).result;
  }

  /** @type {(prefix: string) => Promise<any[]>} The values whose keys begin like this. */
  async all(prefix) {
    return (await this.#run('readonly', store => store.getAll(IDBKeyRange.bound(prefix, `${prefix}\uffff`)))).result;
  }

  /**
   * Reads and replaces values in one transaction, and returns the new ones. Undefined stands for no value.
   *
   * @type {(keys: string[], change: (values: any[]) => any[]) => Promise<any[]>}
   */
  async change(keys, change) {
    /** @type {any[]} */
    let values = [];
    await this.#run('readwrite', store => {
      const reads = keys.map(key => store.get(key));
      reads[reads.length - 1].onsuccess = () => {
        values = change(reads.map(read => read.result));
        keys.forEach((key, index) => values[index] === undefined ? store.delete(key) : store.put(values[index], key));
      };
    });
    return values;
  }

  /** @type {<T>(mode: IDBTransactionMode, work: (store: IDBObjectStore) => T) => Promise<T>} Returns when the transaction is complete. */
  async #run(mode, work) {
    try {
      const transaction = (await (this.#opening ??= this.#open())).transaction(STORE, mode, {durability: this.#durability});
      const result = work(transaction.objectStore(STORE));
      await new Promise((done, fail) => {
        transaction.oncomplete = done;
        transaction.onabort = () => fail(transaction.error);
      });
      return result;
    } catch (failure) {
      // Safari loses the connection to its storage at times.
      this.#close();
      throw failure;
    }
  }

  /** @return {Promise<IDBDatabase>} */
  #open() {
    return new Promise((done, fail) => {
      const request = indexedDB.open(this.#name);
      request.onupgradeneeded = () => request.result.createObjectStore(STORE);
      request.onerror = () => fail(request.error);
      request.onsuccess = () => {
        // An open connection would keep a logout from deleting the database.
        request.result.onversionchange = () => this.#close();
        done(request.result);
      };
    });
  }

  #close() {
    this.#opening?.then(connection => connection.close(), () => {});
    this.#opening = null;
  }
}
