/** Recognises the CSV files that Rookery and Mastodon export, and lists that people made themselves. */
import type { Row } from "@rookery/domain/tables/Records"
import * as Table from "@rookery/domain/tables/Table"
import { booleanIn } from "@rookery/domain/tables/Values"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import * as TypedDays from "@rookery/domain/text/TypedDays"
import { type Address, isHere, personIn, postIn } from "./Addresses.ts"
import { type Action, type Entry, listsName, type Plan, suggestedBy } from "./Plan.ts"

/** In order of preference: beside `account`, an `address` is something else. */
const addressNames = ["accountaddress", "acct", "account", "handle", "username", "address"]
const settingNames = {
  reblogs: ["showboosts", "showreposts", "showreblogs"],
  notify: ["notifyonnewposts"],
  languages: ["languages"],
  hidesNotifications: ["hidenotifications"],
  expiresAt: ["expiresat"],
  list: ["list", "listname", "listtitle"]
}

type Columns = { readonly [Name in keyof typeof settingNames]?: number | undefined }
type Meaning = Pick<Plan, "content" | "actions" | "suggested">

const addressColumn = (cells: ReadonlyArray<string>): number | undefined =>
  addressNames.flatMap((name) => Table.columnsNamed(cells, [name]))[0]

const isFullAddress = (cell: string): boolean => personIn(cell)?.host !== undefined

/** A list may be named "Account", but then an address is beside it. */
const isHeader = (cells: ReadonlyArray<string>): boolean =>
  addressColumn(cells) !== undefined && !cells.some((cell) => cell.includes("@") || cell.includes("/"))

const choice = (content: Plan["content"], actions: ReadonlyArray<Action>, fileName: string): Meaning => ({
  content,
  actions,
  suggested: suggestedBy(fileName, actions)
})

const only = (content: Plan["content"], action: Action): Meaning => ({ content, actions: [action], suggested: action })

const forPeople: ReadonlyArray<Action> = ["follow", "mute", "block"]

/** Columns outrank the name of the file. So a file with the settings of follows can never block anybody. */
const meaningOf = (columns: Columns, hasHeader: boolean, fileName: string): Meaning => {
  if ((columns.reblogs ?? columns.notify) !== undefined) return only("follows", "follow")
  if (columns.hidesNotifications !== undefined) return only("mutes", "mute")
  if (columns.list !== undefined && (hasHeader || listsName.test(fileName))) return only("lists", "list")
  if (columns.list !== undefined) return choice("people", ["list", ...forPeople], fileName)
  return fileName.includes("follower") ? choice("followers", forPeople, "") : choice("people", forPeople, fileName)
}

const languageCode = /^[a-z]{2,3}(?:-[a-z0-9]{1,8}){0,2}$/i

/** The server refuses a longer title, and normalization takes quadratic time for a run of combining marks. */
const normalized = (title: string): string => title.length > 10_000 ? title : title.normalize("NFC")

/** Returns the settings in a row, or undefined if one cannot be read. An empty switch is left as it is. */
const settingsIn = (cells: ReadonlyArray<string>, columns: Columns): Omit<Entry, "name"> | undefined => {
  const cellOf = (name: keyof Columns): string | undefined =>
    columns[name] === undefined ? undefined : cells[columns[name]] ?? ""
  const switches = (["reblogs", "notify", "hidesNotifications"] as const).map((name) => cellOf(name) ?? "")
  const [reblogs, notify, hidesNotifications] = switches.map(booleanIn)
  const languages = cellOf("languages")?.split(/[\s,;]+/).filter((code) => code !== "")
  const list = cellOf("list")?.trim()
  const end = cellOf("expiresAt") ?? ""
  const expiresAt = IsoTime.instantOrDayOf(TypedDays.toIso(end), IsoTime.local) ?? NaN
  if (end !== "" && Number.isNaN(expiresAt)) return undefined
  if (switches.some((cell) => cell !== "" && booleanIn(cell) === undefined)) return undefined
  if (languages?.some((code) => !languageCode.test(code)) === true || list === "") return undefined
  const follow = {
    ...(reblogs === undefined ? {} : { reblogs }),
    ...(notify === undefined ? {} : { notify }),
    ...(languages === undefined ? {} : { languages })
  }
  return {
    ...(Object.keys(follow).length === 0 ? {} : { follow }),
    ...(hidesNotifications === undefined ? {} : { hidesNotifications }),
    ...(end === "" ? {} : { expiresAt }),
    ...(list === undefined ? {} : { list: normalized(list) })
  }
}

type ReadRow = (row: Row) => readonly [Address, Omit<Entry, "name">] | undefined

/** A row that starts with `#` is a comment only if it cannot be read: a list may be named `#art`. */
const collect = (meaning: Meaning, rows: ReadonlyArray<Row>, hosts: ReadonlyArray<string>, readRow: ReadRow): Plan => {
  const entries = new Map<string, Entry>()
  const unread: Array<Row> = []
  let elsewhere = 0
  for (const row of rows) {
    const [address, settings] = readRow(row) ?? []
    if (address === undefined || (row.isComment && address.host === undefined)) {
      if (!row.isComment) unread.push(row)
    } else if (isHere(address, hosts)) {
      entries.set(`${address.name.toLowerCase()} ${settings?.list}`, { name: address.name, ...settings })
    } else elsewhere++
  }
  return { ...meaning, entries: [...entries.values()], elsewhere, unread }
}

const withHeader = (header: Row, rows: ReadonlyArray<Row>, fileName: string, hosts: ReadonlyArray<string>): Plan => {
  const at = addressColumn(header.cells)!
  const columns: Columns = Object.fromEntries(
    Object.entries(settingNames).map(([key, names]) => [key, Table.columnsNamed(header.cells, names)[0]])
  )
  const data = rows.filter((row) => row.line > header.line && !Table.repeats(header, row))
  return collect(meaningOf(columns, true, fileName), data, hosts, (row) => {
    const [address, settings] = [personIn(row.cells[at] ?? ""), settingsIn(row.cells, columns)]
    return address && settings && !Table.overflows(header, data[0]!, row) ? [address, settings] : undefined
  })
}

/** Most tables have few columns. The limit bounds the search for the one with the addresses. */
const columnsMax = 50

/**
 * The column with the most addresses. Those of this server count double, since another column may have e-mail
 * addresses.
 */
const bestColumn = (
  rows: ReadonlyArray<Row>,
  hosts: ReadonlyArray<string>,
  read: (cell: string) => Address | undefined
) => {
  const weightOf = (address: Address | undefined): number =>
    address?.host === undefined ? 0 : isHere(address, hosts) ? 2 : 1
  const scores = Array.from(
    { length: columnsMax },
    (_, at) => rows.reduce((sum, { cells }) => sum + (at < cells.length ? weightOf(read(cells[at]!)) : 0), 0)
  )
  const score = Math.max(...scores)
  return { at: scores.indexOf(score), score }
}

/** Without a header, the columns have the order of Mastodon's exports. */
const columnsByPosition = (rows: ReadonlyArray<Row>, at: number, fileName: string): Columns => {
  const usual = rows.filter(({ cells }) => isFullAddress(cells[at] ?? ""))
  const areSwitches = (column: number): boolean =>
    usual.every(({ cells }) => booleanIn(cells[column] ?? "") !== undefined)
  if (usual.length === 0) return {}
  if (at === 0 && areSwitches(1)) return areSwitches(2) ? { reblogs: 1, notify: 2, languages: 3 } : {}
  return at === 1 || (at === 0 && listsName.test(fileName)) ? { list: 1 - at } : {}
}

const withoutHeader = (rows: ReadonlyArray<Row>, fileName: string, hosts: ReadonlyArray<string>): Plan => {
  const [people, posts] = [bestColumn(rows, hosts, personIn), bestColumn(rows, hosts, (cell) => postIn(cell, hosts))]
  if (posts.score > people.score) {
    const plan = collect(choice("posts", ["bookmark", "like"], fileName), rows, hosts, ({ cells }) => {
      const address = postIn(cells[posts.at] ?? "", hosts)
      return address && [address, {}]
    })
    // Exports start with the newest, which must be added last to be on top again.
    return { ...plan, entries: plan.entries.toReversed() }
  }
  const columns = columnsByPosition(rows, people.at, fileName)
  const full = rows.filter(({ cells }) => isFullAddress(cells[people.at] ?? ""))
  // Among full addresses, a word alone is rather a title than a username.
  const needsHost = full.length * 2 >= rows.length
  return collect(meaningOf(columns, false, fileName), rows, hosts, ({ cells }) => {
    const cell = cells[people.at] ?? ""
    const [address, settings] = [personIn(cell), settingsIn(cells, columns)]
    const isWord = address?.host === undefined && !cell.startsWith("@")
    return address && settings && !(isWord && needsHost) ? [address, settings] : undefined
  })
}

/** `hosts` are the names of this server. Throws `TableError`. */
export const planOfTable = (text: string, fileName: string, hosts: ReadonlyArray<string>): Plan => {
  const isRow = (cells: ReadonlyArray<string>): boolean =>
    cells.some((cell) => isFullAddress(cell) || (!/[\s,;|]/.test(cell) && postIn(cell, hosts) !== undefined)) ||
    personIn(cells[0] ?? "") !== undefined && (cells.length === 1 || booleanIn(cells[1]!) !== undefined)
  const { rows } = Table.read(text, { isHeader, isRow })
  const firstEntry = rows.findIndex(({ cells }) => isFullAddress(cells[0] ?? ""))
  const headers = rows.slice(0, firstEntry === -1 ? 20 : firstEntry).filter(({ cells, isComment }) =>
    !isComment && isHeader(cells)
  )
  // Details above a table may look like a header: "Account,ada".
  const header = headers.find(({ cells }) => Table.columnsNamed(cells, ["accountaddress"]).length > 0) ??
    headers.at(-1)
  const name = fileName.toLowerCase()
  return header === undefined ? withoutHeader(rows, name, hosts) : withHeader(header, rows, name, hosts)
}
