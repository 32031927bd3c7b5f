/**
 * The files of scheduled backups. A name says all that is needed to choose one, without a key:
 *
 *     CELL.SERVER.NUMBER.TIME.backup[.age]                      the backup
 *     CELL.SERVER.NUMBER.TIME.backup[.age][.incomplete].sha256  its hash, written once it is checked
 *     CELL.SERVER.NUMBER.TIME.backup[.age].media                the index of its files in the pool, if it has one
 *
 * `SERVER` tells apart databases that use one place. `NUMBER` orders the backups of one: a clock may have been wrong.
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

/** `incomplete` lacks media that were not found or are damaged. `unchecked` has no hash beside it. */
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

/** When it began, by the clock of its server, in milliseconds. */
export const timeOf = (name: string): number => {
  const time = name.split(".")[3]!
  return Date.parse(`${time.slice(0, 13)}:${time.slice(14, 16)}:${time.slice(17, 19)}.${time.slice(20)}`)
}

export const indexFileOf = (name: string): string => `${name}.media`

export const isEncrypted = ({ name }: Name): boolean => name.endsWith(".age")

export const hashFileOf = (name: string, state: Exclude<State, "unchecked">): string =>
  `${name}${state === "incomplete" ? ".incomplete" : ""}.sha256`

/** The backups among the files of a place, the newest first. */
export const backupsIn = (files: ReadonlyArray<File>): ReadonlyArray<Stored> => {
  const names = new Set(files.map(({ name }) => name))
  return files.flatMap((file): ReadonlyArray<Stored> => {
    const parsed = parse(file.name)
    const state = (["complete", "incomplete"] as const).find((one) => names.has(hashFileOf(file.name, one)))
    return parsed === undefined ? [] : [{ ...parsed, ...file, state: state ?? "unchecked" }]
  }).toSorted((one, other) => other.number - one.number || (one.name < other.name ? 1 : -1))
}

/** One without a hash counts only if the server has no other, as when somebody has copied only that file. */
export const newestOfEach = (backups: ReadonlyArray<Stored>): ReadonlyArray<Stored> =>
  [...Map.groupBy(backups, ({ server }) => server).values()]
    .map((all) => all.find(({ state }) => state !== "unchecked") ?? all[0]!)
    .toSorted((one, other) => one.name < other.name ? -1 : 1)

/**
 * Those of a server's backups that its newest one makes surplus. An incomplete backup never displaces a complete one,
 * which may have the only copy of the missing media.
 */
export const surplus = (own: ReadonlyArray<Stored>, keep: number): ReadonlyArray<Stored> => {
  const { state } = own[0]!
  const oldestKept = own.filter((one) => one.state === state)[keep - 1]
  if (oldestKept === undefined) return []
  return own.slice(own.indexOf(oldestKept) + 1).filter((one) => state === "complete" || one.state !== "complete")
}
