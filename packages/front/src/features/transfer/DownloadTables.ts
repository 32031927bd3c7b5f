/**
 * The CSV files of the download. They have the formats of Mastodon's exports, so that other servers can import them.
 */
import { type Cell, lineOf } from "@rookery/domain/tables/CsvWriter"
import {
  addressOf,
  pagesOf,
  type Person,
  relatedPages,
  type Relationship,
  type Sources,
  valueOf
} from "./DownloadSources.ts"

/** A list of people, one a line, each after the cells of `before`. */
export const people = async function*(
  sources: Sources,
  path: string,
  before: ReadonlyArray<Cell> = []
): AsyncGenerator<string> {
  for await (const page of pagesOf<Person>(sources.read, `${path}?limit=80`)) {
    yield page.map(({ acct }) => lineOf([...before, addressOf(sources, acct)])).join("")
  }
}

const related = async function*(
  sources: Sources,
  path: string,
  heading: ReadonlyArray<string>,
  cells: (relationship: Relationship) => ReadonlyArray<Cell>
): AsyncGenerator<string> {
  yield lineOf(["Account address", ...heading])
  for await (const page of relatedPages(sources, path)) {
    yield page.map(([address, relationship]) => lineOf([address, ...cells(relationship)])).join("")
  }
}

const followColumns = ["Show boosts", "Notify on new posts", "Languages"]

export const following = (sources: Sources): AsyncGenerator<string> =>
  related(
    sources,
    `/api/v1/accounts/${sources.id}/following`,
    followColumns,
    (one) => [one.showing_reblogs, one.notifying, (one.languages ?? []).join(", ")]
  )

/** Mastodon has no column for the end of a mute, and ignores ours. */
export const muted = (sources: Sources): AsyncGenerator<string> =>
  related(
    sources,
    "/api/v1/mutes",
    ["Hide notifications", "Expires at"],
    (one) => [one.muting_notifications, one.muting_expires_at ?? ""]
  )

/** Addresses of posts, one a line. */
export const savedPosts = async function*({ read }: Sources, path: string): AsyncGenerator<string> {
  for await (const page of pagesOf<{ readonly uri: string }>(read, `${path}?limit=40`)) {
    yield page.map(({ uri }) => lineOf([uri])).join("")
  }
}

export const listMembers = async function*(sources: Sources): AsyncGenerator<string> {
  const lists = await valueOf<ReadonlyArray<Record<"id" | "title", string>>>(sources.read, "/api/v1/lists")
  for (const { id, title } of lists) yield* people(sources, `/api/v1/lists/${id}/accounts`, [title])
}
