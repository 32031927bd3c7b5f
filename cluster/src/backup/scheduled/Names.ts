/**
 * The files of scheduled backups. A restore can choose a backup by name, without the private key:
 *
 *     CELL.SERVER.NUMBER.TIME.backup[.age]                      the backup
 *     CELL.SERVER.NUMBER.TIME.backup[.age][.incomplete].sha256  the hash, written after verification
 *     CELL.SERVER.NUMBER.TIME.backup[.age].media                the index, for a backup with a media pool
 *
 * `SERVER` tells apart databases that share a destination. `NUMBER` orders a server's backups, since the clock may have
 * been wrong.
 */

export interface Name {
  readonly name: string
  readonly cell: string
  readonly server: string
  readonly number: number
}

export interface File {
  readonly name: string
  readonly size: number
}

/** `incomplete` lacks media that were not found or are damaged. `unchecked` has no hash file. */
export type State = "complete" | "incomplete" | "unchecked"

export type Stored = Name & File & { readonly state: State }

export const format = ({ cell, number, server }: Omit<Name, "name">, millis: number, isEncrypted: boolean): string => {
  const time = new Date(millis).toISOString().replaceAll(":", "-").replace(".", "-")
  return `${cell}.${server}.${String(number).padStart(6, "0")}.${time}.backup${isEncrypted ? ".age" : ""}`
}

export const parse = (name: string): Name | undefined => {
  const found = /^([\w-]{1,100})\.([0-9a-f]{8})\.([0-9]{6,9})\.[0-9TZ-]{24}\.backup(?:\.age)?$/.exec(name)
  return found === null ? undefined : { name, cell: found[1]!, server: found[2]!, number: Number(found[3]) }
}

/** When the backup began, in milliseconds since 1970, by the server's clock. */
export const timeOf = (name: string): number => {
  const time = name.split(".")[3]!
  return Date.parse(`${time.slice(0, 13)}:${time.slice(14, 16)}:${time.slice(17, 19)}.${time.slice(20)}`)
}

export const indexFileOf = (name: string): string => `${name}.media`

export const isEncrypted = ({ name }: Name): boolean => name.endsWith(".age")

export const hashFileOf = (name: string, state: Exclude<State, "unchecked">): string =>
  `${name}${state === "incomplete" ? ".incomplete" : ""}.sha256`

/** The files to delete with a backup. The hash comes first, so that a crash leaves no hash without a backup. */
export const filesOf = (name: string): ReadonlyArray<string> => [
  hashFileOf(name, "complete"),
  hashFileOf(name, "incomplete"),
  name
]

/** The backups among the files of a destination, the newest first. */
export const backupsIn = (files: ReadonlyArray<File>): ReadonlyArray<Stored> => {
  const names = new Set(files.map(({ name }) => name))
  return files.flatMap((file): ReadonlyArray<Stored> => {
    const parsed = parse(file.name)
    const state = (["complete", "incomplete"] as const).find((one) => names.has(hashFileOf(file.name, one)))
    return parsed === undefined ? [] : [{ ...parsed, ...file, state: state ?? "unchecked" }]
  }).toSorted((one, other) => other.number - one.number || (one.name < other.name ? 1 : -1))
}

/** The newest verified backup of each server. Falls back to a backup without a hash file, such as a manual copy. */
export const newestOfEach = (backups: ReadonlyArray<Stored>): ReadonlyArray<Stored> =>
  [...Map.groupBy(backups, ({ server }) => server).values()]
    .map((all) => all.find(({ state }) => state !== "unchecked") ?? all[0]!)
    .toSorted((one, other) => one.name < other.name ? -1 : 1)

/**
 * Returns the backups to delete, so that `keep` remain. `own` is sorted newest first. An incomplete backup never
 * displaces a complete backup, which may have the only copy of the missing media.
 */
export const surplus = (own: ReadonlyArray<Stored>, keep: number): ReadonlyArray<Stored> => {
  const { state } = own[0]!
  const oldestKept = own.filter((one) => one.state === state)[keep - 1]
  if (oldestKept === undefined) return []
  return own.slice(own.indexOf(oldestKept) + 1).filter((one) => state === "complete" || one.state !== "complete")
}
