/**
 * Names the database sessions of a process, so that `status` can tell which process holds a lock and where its metrics
 * are.
 */

/** Tells a member its number in the console. Only the local cluster sets it. */
export const numberVariable = "ROOKERY_MEMBER_NUMBER"

/**
 * Returns `rookery runner HOST:PORT OPS-URL`, or `rookery one alone OPS-URL`. A member of a local cluster adds `#NUMBER`.
 * Postgres stores 63 bytes.
 */
export const make = (kind: string, address: string, opsUrl: string): string => {
  const number = process.env[numberVariable]
  return `rookery ${kind} ${address} ${opsUrl}${number === undefined ? "" : ` #${number}`}`
}

/** Returns the parts of such a name. Undefined for other names. */
export const parse = (name: string): { readonly opsUrl: string } | undefined => {
  const [rookery, , , opsUrl] = name.split(" ")
  return rookery === "rookery" && opsUrl !== undefined ? { opsUrl } : undefined
}
