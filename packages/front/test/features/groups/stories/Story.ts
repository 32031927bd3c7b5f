/** What a random story has: its people, the model, and the log of its requests. */
import { assert } from "@effect/vitest"
import * as Groups from "@rookery/testkit/oracle/Groups"
import type * as Writing from "@rookery/testkit/oracle/Writing"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import type { Client } from "../../../fixtures/FrontFixture.ts"
import type { Reader } from "../../../fixtures/Streams.ts"

/** Every text has this word and hashtag, so that one search finds all. */
export const topic = "homework"
/** Some texts have it, and some people's filters hide it. */
export const filteredWord = "jay"

export interface Viewer {
  readonly id: bigint
  readonly token?: string
  readonly list?: string
  stream?: Reader
  /** The words that they were allowed to read after any step. A stream may bring one a step later. */
  readonly known: Set<string>
}

/** Each version of a text has a word that no other has. */
export interface Text extends Writing.Draft {
  readonly word: string
  readonly isFiltered: boolean
  /** Whether it is Markdown. An edit and a redraft keep that. */
  readonly isFormatted: boolean
}

export interface Scheduled {
  readonly id: string
  readonly text: Text
  readonly placed: Writing.Placed
  readonly recipients: ReadonlyArray<bigint>
  /** It was due and could not be published. */
  isRefused: boolean
}

export interface Story {
  readonly client: Client
  readonly random: Seeded
  readonly model: Groups.Model
  /** Without the visitor. */
  readonly people: Array<Viewer>
  readonly staff: { readonly id: string; readonly token: string }
  /** The versions of each post, oldest first. */
  readonly versions: Map<bigint, Array<Text>>
  /** Who has voted, for each post with a poll. */
  readonly voters: Map<bigint, Set<bigint>>
  readonly scheduled: Set<Scheduled>
  readonly log: Array<string>
  /** How often something happened, to tell that the stories are not empty. */
  readonly tally: Map<string, number>
}

export const count = ({ tally }: Pick<Story, "tally">, what: string): void =>
  void tally.set(what, (tally.get(what) ?? 0) + 1)

export const newWord = ({ log }: Story): string => `secret${log.length}x`

export const wordsIn = (text: string): ReadonlySet<string> => new Set(text.match(/secret\d{1,9}x/g))

export const nameOf = ({ model }: Story, account: bigint): string =>
  [...model.names].find(([, id]) => id === account)?.[0] ?? "a visitor"

export const activePeople = ({ model, people }: Story): ReadonlyArray<Viewer> =>
  people.filter(({ id }) => Groups.isActive(model, id))

/** Replaces ids by names and by the first words of posts, and shows invisible characters. */
export const readable = (story: Story, text: string): string =>
  text.replaceAll(/\d{15,20}|[^ -~\n]/g, (found) => {
    if (found.length === 1) return `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`
    const id = BigInt(found)
    const post = story.model.posts.get(id)
    if (post === undefined) return story.model.accounts.has(id) ? `<${nameOf(story, id)}>` : found
    return `<${post.repostOf === null ? "" : "repost of "}${story.versions.get(post.repostOf ?? id)![0]!.word}>`
  })

/** Sends a write, which must succeed just if the model allows it. Returns its answer, or undefined if it is refused. */
export const send = (
  story: Story,
  by: { readonly id: bigint | string; readonly token?: string },
  isAllowed: boolean,
  request: string,
  json?: object
) => {
  const [method, path] = request.split(" ")
  return Effect.map(story.client.call(method!, path!, { token: by.token!, json }), ({ body, status, text }) => {
    story.log.push(`${by.id}: ${request} ${JSON.stringify(json) ?? ""}: ${status} ${body?.id ?? body?.error ?? ""}`)
    assert.include(isAllowed ? [200] : [403, 404, 422], status, `the model disagrees with ${text.slice(0, 200)}`)
    count(story, isAllowed ? "accepted" : "refused")
    return isAllowed ? body : undefined
  })
}
