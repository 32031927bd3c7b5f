/**
 * Names the database sessions of a process, so that `status` can tell which process holds a lock and where its metrics
 * are.
 */

/** Returns `rookery runner HOST:PORT OPS-URL`, or `rookery one alone OPS-URL`. Postgres stores 63 bytes. */
export const make = (kind: string, address: string, opsUrl: string): string => `rookery ${kind} ${address} ${opsUrl}`

/** Returns the parts of such a name. Undefined for other names. */
export const parse = (name: string): { readonly opsUrl: string } | undefined => {
  const [rookery, , , opsUrl] = name.split(" ")
  return rookery === "rookery" && opsUrl !== undefined ? { opsUrl } : undefined
}
