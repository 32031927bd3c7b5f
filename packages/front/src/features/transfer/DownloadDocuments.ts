/** The JSON files of the download. Those that show pictures add their keys to `pictures`. */
import * as FileName from "@rookery/domain/files/FileName"
import * as Media from "@rookery/domain/media/Media"
import type { Named } from "../files/FileDownload.ts"
import { addressOf, pagesOf, type Person, relatedPages, type Sources, textPagesOf, valueOf } from "./DownloadSources.ts"

/**
 * Maximum number of pictures in one download. The format has a list of all files at the end, which stays in memory
 * until then.
 */
export const picturesMax = 20_000

/** The path in the download, by key. */
export type Pictures = Map<string, string>

interface WithPictures {
  readonly media_attachments: ReadonlyArray<{ readonly url: string; readonly file?: Named }>
}

/** Attached files may have the same name, so each gets a folder. */
export const addKey = (pictures: Pictures, key: string, file?: Named): void => {
  if (pictures.size >= picturesMax) return
  const path = file === undefined
    ? `pictures/${key.split("/")[1]}`
    : `files/${Media.idOf(key)}/${FileName.archived(file)}`
  pictures.set(key, path)
}

/** The key is the end of a picture's address. */
const addPictures = (pictures: Pictures, posts: ReadonlyArray<WithPictures>): void => {
  for (const { file, url } of posts.flatMap((post) => post.media_attachments)) {
    addKey(pictures, new URL(url).pathname.split("/").slice(-2).join("/"), file)
  }
}

/** Joins JSON texts into one array. Each has any number of items, separated by commas. */
const arrayOf = async function*(parts: AsyncIterable<string>): AsyncGenerator<string> {
  let separator = ""
  yield "["
  for await (const part of parts) {
    if (part === "") continue
    yield `${separator}\n${part}`
    separator = ","
  }
  yield "\n]\n"
}

/** Makes a file with one array, from a function that yields its parts. */
const listing =
  <Args extends ReadonlyArray<unknown>>(parts: (...args: Args) => AsyncIterable<string>) =>
  (...args: Args): AsyncGenerator<string> => arrayOf(parts(...args))

const itemsOf = (values: ReadonlyArray<unknown>): string => values.map((value) => JSON.stringify(value)).join(",\n")

const pretty = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`

interface Post extends WithPictures {
  readonly id: string
  readonly reblog: object | null
  readonly edited_at: string | null
}

/** All posts. An edited one also has its `history`. */
export const posts = listing(async function*(sources: Sources, pictures: Pictures) {
  for (let page = await sources.posts(undefined); page !== undefined; page = await sources.posts(page.last)) {
    for (const post of JSON.parse(page.json) as ReadonlyArray<Post>) {
      const isOwn = post.reblog === null
      const history = isOwn && post.edited_at !== null
        ? await valueOf<ReadonlyArray<WithPictures>>(sources.read, `/api/v1/statuses/${post.id}/history`, [])
        : undefined
      if (isOwn) addPictures(pictures, [post, ...history ?? []])
      yield JSON.stringify({ ...post, history })
    }
  }
})

export const scheduledPosts = listing(async function*({ read }: Sources, pictures: Pictures) {
  for await (const page of textPagesOf(read, "/api/v1/scheduled_statuses?limit=40")) {
    addPictures(pictures, JSON.parse(page) as ReadonlyArray<WithPictures>)
    // Parsing would round the ids of replied posts, which are numbers here.
    yield page.slice(1, -1)
  }
})

interface Hashtag {
  readonly name: string
  readonly url: string
}

export const followedHashtags = listing(async function*({ read }: Sources) {
  for await (const page of pagesOf<Hashtag>(read, "/api/v1/followed_tags?limit=100")) {
    yield itemsOf(page.map(({ name, url }) => ({ name, url })))
  }
})

const listAt = (address: string) =>
  listing(async function*({ read }: Sources) {
    for await (const page of pagesOf<object>(read, address)) yield itemsOf(page)
  })

export const followedFeeds = listAt("/api/x/followed_feeds")

export const sanctions = listAt("/api/x/sanctions?limit=40")

export const invitations = listAt("/api/x/invitations")

export const featuredAccounts = listing(async function*(sources: Sources) {
  for await (const page of pagesOf<Person>(sources.read, "/api/v1/endorsements?limit=80")) {
    yield itemsOf(page.map(({ acct }) => ({ account: addressOf(sources, acct) })))
  }
})

export const temporaryMutes = listing(async function*(sources: Sources) {
  for await (const page of relatedPages(sources, "/api/v1/mutes")) {
    const mutes = page.map(([account, { muting_expires_at }]) => ({ account, expires_at: muting_expires_at }))
    yield itemsOf(mutes.filter((mute) => mute.expires_at !== null))
  }
})

export const records = listing(async function*(sources: Sources, fileName: string, pictures: Pictures) {
  for (let after = 0n;;) {
    const page = await sources.records(fileName, after)
    if (page.length === 0) return
    for (const { values: { file, format, name } } of page) {
      if (file !== undefined) addKey(pictures, file, format && name ? { format, name } : undefined)
    }
    yield itemsOf(
      page.map(({ values }) => ({ ...values, account: values.account && addressOf(sources, values.account) }))
    )
    after = page.at(-1)!.cursor
  }
})

/** One answer of the API, as it is. */
export const answer = async function*({ read }: Sources, address: string): AsyncGenerator<string> {
  yield pretty(await valueOf(read, address))
}

export const profile = async function*({ email, read }: Sources): AsyncGenerator<string> {
  yield pretty({ ...await valueOf<object>(read, "/api/v1/accounts/verify_credentials"), email })
}

export const settings = async function*({ read, showsPresence }: Sources): AsyncGenerator<string> {
  yield pretty({
    preferences: await valueOf(read, "/api/v1/preferences"),
    notification_policy: await valueOf(read, "/api/v2/notifications/policy"),
    markers: await valueOf(read, "/api/v1/markers?timeline[]=home&timeline[]=notifications"),
    for_you: await valueOf(read, "/api/x/timelines/for-you/controls"),
    email_preferences: await valueOf(read, "/api/x/email_preferences"),
    shows_presence: showsPresence
  })
}
