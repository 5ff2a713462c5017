// @ts-check
// The note that carries a stated allergy for as long as the cluster cannot store the field, as StatedAllergy.java writes it.
// The server does that for programs. The pages cannot leave it to the server, because until the upgrade is finished their request may
// reach a front end that has not been upgraded, which refuses the field. That could even be a sale that was taken offline and is paid.

const LABEL = 'Allergy: ';

/** @type {(allergy: string, note?: string) => string} */
export const noteWithAllergy = (allergy, note) => LABEL + allergy + (note?.trim() ? `\n${note}` : '');

/** @type {(note?: string) => boolean} Every server marks such a note. */
export const beginsWithAllergy = note => Boolean(note?.startsWith(LABEL));
