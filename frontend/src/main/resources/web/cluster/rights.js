// @ts-check
// The header that shows who reads the cluster page. A real shop answers the page's requests only for operators.

/** @type {Record<string, string>} */
let headers = {};

/** @param {{header: [string, string]} | null} rights of the operator; null if nobody is logged in */
export function useRights(rights) {
  headers = rights ? {[rights.header[0]]: rights.header[1]} : {};
}

export const rightsHeaders = () => headers;
