/** What the download of a person's data is made from, and how to read it page by page. */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { OwnRecord } from "@rookery/store/transfer/OwnRecords"
import { setTimeout } from "node:timers/promises"
import type { PublicAnswer, ReadPublic } from "../pages/WebApp.ts"

export interface Sources {
  readonly id: string
  readonly email: string | null
  /** Title and host of the server. */
  readonly title: string
  readonly host: string
  /** Reads the API as this person. */
  readonly read: ReadPublic
  /** Returns the person's own posts below an id, newest first: a JSON array, and the last id. Undefined at the end. */
  readonly posts: (before: PostId | undefined) => Promise<{ readonly json: string; readonly last: PostId } | undefined>
  /** Returns the records above a cursor. Empty at the end. */
  readonly records: (file: string, after: bigint) => Promise<ReadonlyArray<OwnRecord>>
  /** Whether others see when the person is online. */
  readonly showsPresence: boolean | undefined
  /** Keys of the person's profile pictures. */
  readonly profilePictures: ReadonlyArray<string>
  /** Reads a picture by its key. Undefined if it is gone. */
  readonly picture: (key: string) => Promise<AsyncIterable<Uint8Array> | undefined>
}

const attemptsMax = 5
const retryMillis = 1_000

/** Reads from the API. Tries again while the server is busy. */
const answerOf = async (read: ReadPublic, address: string, attempt = 1): Promise<PublicAnswer> => {
  const answer = await read(address)
  if (answer.status !== 503 || attempt === attemptsMax) return answer
  await setTimeout(retryMillis)
  return answerOf(read, address, attempt + 1)
}

const checked = (address: string, answer: PublicAnswer): PublicAnswer => {
  if (answer.status !== 200) throw new Error(`${address}: ${answer.status} ${answer.body}`)
  return answer
}

/** Reads one answer of the API. `ifGone` replaces something that the person has deleted since the download began. */
export const valueOf = async <T>(read: ReadPublic, address: string, ifGone?: T): Promise<T> => {
  const answer = await answerOf(read, address)
  return answer.status === 404 && ifGone !== undefined ? ifGone : JSON.parse(checked(address, answer).body) as T
}

const nextOf = (link: string | undefined): string | undefined =>
  /^<https?:\/\/[^/]+(\/[^>]*)>; rel="next"/.exec(link ?? "")?.[1]

/** Reads a list of the API page by page. Each is a JSON array. */
export const textPagesOf = async function*(read: ReadPublic, address: string): AsyncGenerator<string> {
  for (let next: string | undefined = address; next !== undefined;) {
    const { body, link } = checked(next, await answerOf(read, next))
    yield body
    next = nextOf(link)
  }
}

export const pagesOf = async function*<T>(read: ReadPublic, address: string): AsyncGenerator<ReadonlyArray<T>> {
  for await (const page of textPagesOf(read, address)) yield JSON.parse(page) as ReadonlyArray<T>
}

export interface Person {
  readonly id: string
  readonly acct: string
}

/** The name under which other servers know an account. */
export const addressOf = ({ host }: Sources, acct: string): string => acct.includes("@") ? acct : `${acct}@${host}`

export interface Relationship {
  readonly id: string
  readonly showing_reblogs: boolean
  readonly notifying: boolean
  readonly languages: ReadonlyArray<string> | null
  readonly muting_notifications: boolean
  readonly muting_expires_at: string | null
}

/** The API answers with this many relationships at most, and silently leaves out the others. */
const relationshipsMax = 40

/** Reads a list of people, each with their address and the person's relationship to them. */
export const relatedPages = async function*(
  sources: Sources,
  path: string
): AsyncGenerator<ReadonlyArray<readonly [address: string, relationship: Relationship]>> {
  for await (const page of pagesOf<Person>(sources.read, `${path}?limit=${relationshipsMax}`)) {
    if (page.length === 0) continue
    const query = page.map(({ id }) => `id[]=${id}`).join("&")
    const address = `/api/v1/accounts/relationships?with_suspended=true&${query}`
    const found = await valueOf<ReadonlyArray<Relationship>>(sources.read, address)
    const byId = new Map(found.map((one) => [one.id, one]))
    yield page.flatMap(({ acct, id }) => byId.has(id) ? [[addressOf(sources, acct), byId.get(id)!] as const] : [])
  }
}
