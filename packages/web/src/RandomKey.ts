/**
 * Returns 128 random bits as text. Browsers have `crypto.randomUUID` only with HTTPS, and a server in a home network
 * may have none.
 */
export const randomKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-")
