/**
 * Reads a follow graph: a table of follows, or the folder of an export, whose `nodes.csv` has the usernames for the ids
 * in `edges.csv`. A first pass checks everything and collects the accounts. The follows are then read again, since they
 * may not fit into memory.
 */
import type { Row } from "@rookery/domain/tables/Records"
import { overflows, repeats } from "@rookery/domain/tables/Table"
import { EXACT_DIGITS, idIn } from "@rookery/domain/tables/Values"
import { createHash } from "node:crypto"
import { readdir, stat } from "node:fs/promises"
import { join } from "node:path"
import { AdminError } from "../AdminError.ts"
import * as BrokenLines from "../tables/BrokenLines.ts"
import * as TableFile from "../tables/TableFile.ts"
import { accountColumns, type Layout, layoutOf, shape, usernameIn } from "./GraphLayout.ts"
import { type Follow, makeReadRow, NAME_RULE, type ReadRow } from "./GraphRows.ts"

export interface Options {
  /** The columns of the follower and the followee, by name or by position from 1, with a comma between them. */
  readonly columns?: string | undefined
  /** Start of all usernames. By default `u` before numbers, and nothing before names. */
  readonly prefix?: string | undefined
  readonly encoding?: string | undefined
}

export interface Source extends BrokenLines.BrokenLines {
  /** The file with the follows. */
  readonly path: string
  /** Differs for each content and each way to read it. A resumed import recognises its progress by it. */
  readonly hash: string
  /** The last line with content. */
  readonly lines: number
  readonly edges: number
  /** The username for each account of the file, by {@link keyOf}. */
  readonly usernames: ReadonlyMap<string, string>
  readonly notes: ReadonlyArray<string>
  /** Reads the follows from a line on, at most `size` at a time. Leaves out broken lines. */
  readonly follows: (from: number, size: number) => AsyncGenerator<ReadonlyArray<Follow>, void>
}

/** All accounts are held in memory, about 200 bytes each. */
const ACCOUNTS_MAX = 10_000_000

/** `Ada` and `ada` are the same account. */
export const keyOf = (account: string): string => account.toLowerCase()

/** Runs something that reads `path`, and puts the path into its error. */
const reading = <A>(path: string, run: () => Promise<A>): Promise<A> =>
  run().catch((cause: unknown) => Promise.reject(TableFile.cannotRead(path, cause)))

const remember = (usernames: Map<string, string>, account: string, username: string): void => {
  if (usernames.size === ACCOUNTS_MAX) throw new Error(`it has more than ${ACCOUNTS_MAX} accounts; import it in parts`)
  usernames.set(TableFile.detached(keyOf(account)), TableFile.detached(username))
}

const isUsername = (name: string): boolean => usernameIn(name) === name

const notUsername = (name: string): string => `${BrokenLines.shown(name)} is not a username (${NAME_RULE})`

/** Reads a list of accounts. Undefined if the file is none. */
const readAccounts = async (file: TableFile.TableFile, prefix: string): Promise<Map<string, string> | undefined> => {
  const start = (await TableFile.startOf(file, shape)).rows.filter(({ isComment }) => !isComment)
  const at = start.findIndex(({ cells }) => accountColumns(cells) !== undefined)
  const header = start[at]
  if (header === undefined) return undefined
  const [idAt, usernameAt] = accountColumns(header.cells)!
  const usernames = new Map<string, string>()
  const taken = new Set<string>()
  const add = (row: Row): string | undefined => {
    if (row.cells.length === 0) return BrokenLines.WRONG_QUOTES
    if (overflows(header, start[at + 1] ?? row, row)) return BrokenLines.TOO_MANY_CELLS
    const [cell = "", name = ""] = [row.cells[idAt], row.cells[usernameAt]]
    const id = idIn(cell)
    if (id === undefined) return BrokenLines.roundingOf(cell) ?? `${BrokenLines.shown(cell)} is not an id`
    if (name === "" || !isUsername(prefix + name)) return notUsername(name && prefix + name)
    if (usernames.has(id) || taken.has(keyOf(name))) return "this id or username is in an earlier line too"
    remember(usernames, id, prefix + name)
    taken.add(TableFile.detached(keyOf(name)))
    return undefined
  }
  const broken = BrokenLines.none()
  for await (const { rows } of TableFile.partsOf(file, shape)) {
    for (const row of rows) {
      const reason = row.isComment || row.line < header.line || repeats(header, row) ? undefined : add(row)
      if (reason !== undefined) BrokenLines.add(broken, row, reason)
    }
  }
  if (broken.broken === 0) return usernames
  throw new AdminError({ message: BrokenLines.describe(`${file.path} has errors; nothing was imported:`, broken) })
}

/** A spreadsheet that shows long ids in full has replaced their last digits by zeros. That merges accounts. */
const refuseRounded = (ids: Iterable<string>): void => {
  let example: string | undefined
  let zeros = 0
  for (const id of ids) {
    // Ids of 16 digits say too little: one in ten ends with a zero anyway.
    if (id.length <= EXACT_DIGITS + 1) continue
    if (/[^0]/.test(id.slice(EXACT_DIGITS))) return
    example = id
    zeros += id.length - EXACT_DIGITS
  }
  if (zeros < 6) return
  throw new Error(
    `all its long ids end in zeros, such as ${example}: a spreadsheet has rounded them; ${BrokenLines.KEEP_IDS_AS_TEXT}`
  )
}

/**
 * Also finds a username for each account, and adds it to `usernames`. With `isClosed`, all accounts must be there
 * already.
 */
const withUsernames = (
  layout: Layout,
  usernames: Map<string, string>,
  isClosed: boolean,
  { prefix }: Options
): ReadRow => {
  const readRow = makeReadRow(layout)
  const start = prefix ?? (layout.hasNames ? "" : "u")
  return (row) => {
    const follows = readRow(row)
    if (typeof follows === "string" || follows.length === 0) return follows
    const fresh = [follows[0]!.follower, follows[0]!.followee].filter((account) => !usernames.has(keyOf(account)))
    for (const account of fresh) {
      if (isClosed) return BrokenLines.roundingOf(account) ?? `nodes.csv has no account ${account}`
      if (!isUsername(start + account)) return notUsername(start + account)
    }
    for (const account of fresh) remember(usernames, account, start + account)
    return follows
  }
}

const readFollows = async (
  file: TableFile.TableFile,
  accounts: Map<string, string> | undefined,
  options: Options
): Promise<Source> => {
  const layout = layoutOf(await TableFile.startOf(file, shape), options.columns)
  const usernames = accounts ?? new Map<string, string>()
  const readRow = layout === undefined ? () => [] : withUsernames(layout, usernames, accounts !== undefined, options)
  const broken = BrokenLines.none()
  let [lines, entries, edges] = [0, 0, 0]
  for await (const { rows } of TableFile.partsOf(file, shape)) {
    for (const row of rows) {
      const read = readRow(row)
      if (typeof read === "string") BrokenLines.add(broken, row, read)
      else edges += read.length
      if (read.length > 0) entries++
      lines = row.line
    }
  }
  if (layout?.size !== undefined && layout.size.entries !== entries) {
    throw new Error(`line ${layout.size.line} announces ${layout.size.entries} entries, but the file has ${entries}`)
  }
  if (layout?.hasNames === false) refuseRounded(usernames.keys())
  const follows: Source["follows"] = (from, size) =>
    TableFile.batchesOf(TableFile.partsOf(file, shape), size, (row) => {
      const read = row.line < from ? [] : readRow(row)
      return typeof read === "string" ? [] : read
    })
  return { ...broken, path: file.path, hash: file.hash, lines, edges, usernames, notes: layout?.notes ?? [], follows }
}

const fileOfExport = (folder: string, names: ReadonlyArray<string>, wanted: string): string => {
  const found = names.filter((name) => [wanted, `${wanted}.gz`].includes(name.toLowerCase()))
  if (found.length === 0) {
    throw new Error(`it is a folder without ${wanted}; name a file, or the folder of "rookery graph export"`)
  }
  if (found.length > 1) {
    throw new Error(`it has both ${found.join(" and ")}, which may be from different exports; remove one`)
  }
  return join(folder, found[0]!)
}

const withHashOf = (source: Source, ...parts: ReadonlyArray<string | undefined>): Source =>
  parts.every((part) => part === undefined)
    ? source
    : { ...source, hash: createHash("sha256").update(JSON.stringify([source.hash, ...parts])).digest("hex") }

const readExport = async (folder: string, options: Options): Promise<Source> => {
  const names = await readdir(folder)
  const [edgesPath, nodesPath] = [fileOfExport(folder, names, "edges.csv"), fileOfExport(folder, names, "nodes.csv")]
  const nodes = await reading(nodesPath, () => TableFile.open(nodesPath, options.encoding))
  const accounts = await reading(nodesPath, () => readAccounts(nodes, options.prefix ?? ""))
  if (accounts === undefined) {
    throw new AdminError({ message: `${nodesPath} has no header with the columns id and username` })
  }
  const source = await reading(
    edgesPath,
    async () => readFollows(await TableFile.open(edgesPath, options.encoding), accounts, options)
  )
  return withHashOf(source, options.columns, options.prefix, nodes.hash)
}

const readFile = async (path: string, options: Options): Promise<Source> => {
  const file = await TableFile.open(path, options.encoding)
  const usernames = options.columns === undefined ? await readAccounts(file, options.prefix ?? "") : undefined
  if (usernames === undefined) {
    return withHashOf(await readFollows(file, undefined, options), options.columns, options.prefix)
  }
  const notes = ["this file has only accounts; name the folder of the export to import their follows too"]
  return {
    ...BrokenLines.none(),
    path,
    hash: file.hash,
    lines: 0,
    edges: 0,
    usernames,
    notes,
    follows: async function*() {}
  }
}

/**
 * Reads a file or the folder of an export. Rejects with an `AdminError`, but only counts the broken lines of a table of
 * follows.
 */
export const read = (path: string, options: Options = {}): Promise<Source> =>
  reading(path, async () => (await stat(path)).isDirectory() ? readExport(path, options) : readFile(path, options))
