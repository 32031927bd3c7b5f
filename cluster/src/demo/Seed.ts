/** Fills a new server with the sample community, through its set-up link and the public API. */
import { randomBytes } from "node:crypto"
import { type Name, people, type Post, posts, scenes, server, visitor } from "./Community.ts"
import { landscape, portrait } from "./Pictures.ts"

export interface Pictures {
  readonly portraits: ReadonlyMap<string, Blob>
  readonly scenes: ReadonlyArray<Blob>
}

export interface Seeded {
  /** The visitor's password. */
  readonly password: string
  /** Publishes a post with its replies, likes, reposts and votes. */
  readonly publish: (post: Post) => Promise<void>
}

/** The fields of answers that are used here. Each answer has some of them. */
interface Answer {
  readonly id: string
  readonly access_token: string
  readonly poll: { readonly id: string }
}

type Call = (method: string, path: string, token: string | undefined, body?: object) => Promise<Answer>

const scope = "read write follow"
const requestMillisMax = 60_000
const pollSeconds = 3 * 86_400

const blobOf = (bytes: Buffer): Blob => new Blob([new Uint8Array(bytes)])

export const drawAll = async (): Promise<Pictures> => {
  const portraits = new Map<string, Blob>()
  for (const name of Object.keys(people)) {
    const drawn = await portrait(name)
    if (drawn !== undefined) portraits.set(name, blobOf(drawn))
  }
  const landscapes = await Promise.all(Object.values(scenes).map(landscape))
  return { portraits, scenes: landscapes.map(blobOf) }
}

const formOf = (fields: Readonly<Record<string, string | Blob | undefined>>): FormData => {
  const form = new FormData()
  for (const [name, value] of Object.entries(fields)) if (value !== undefined) form.set(name, value)
  return form
}

/** Throws if the server refuses. Follows no redirect. */
const send = async (method: string, address: string, init: RequestInit): Promise<string> => {
  const signal = AbortSignal.timeout(requestMillisMax)
  const answer = await fetch(address, { ...init, method, redirect: "manual", signal })
  const text = await answer.text()
  if (answer.status < 400) return text
  throw new Error(`${method} ${new URL(address).pathname}: ${answer.status} ${text.slice(0, 200)}`)
}

const makeCall = (url: string): Call => async (method, path, token, body = {}) => {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` }
  const init = body instanceof FormData
    ? { headers, body }
    : { headers: { ...headers, "content-type": "application/json" }, body: JSON.stringify(body) }
  return JSON.parse(await send(method, url + path, init)) as Answer
}

/** Other users of the machine can reach the demo, so no password is known in advance. */
const newPassword = (): string => randomBytes(6).toString("hex")

const accountOf = (username: string, password: string) => ({ username, password, email: `${username}@example.org` })

/** Makes the visitor the owner, and signs the others up. Returns everybody's token. */
const signUpAll = async (call: Call, setupLink: string, password: string): Promise<Record<Name, string>> => {
  await send("POST", setupLink, { body: new URLSearchParams({ ...server, ...accountOf(visitor, password) }) })
  const registration = { client_name: "Sample data", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: scope }
  const app = await call("POST", "/api/v1/apps", undefined, registration)
  const grant = async (fields: object) =>
    (await call("POST", "/oauth/token", undefined, { ...app, scope, ...fields })).access_token
  const appToken = await grant({ grant_type: "client_credentials" })
  const tokenOf = async (name: string): Promise<string> => {
    if (name === visitor) return await grant({ grant_type: "password", username: name, password })
    const account = { ...accountOf(name, newPassword()), agreement: true }
    return (await call("POST", "/api/v1/accounts", appToken, account)).access_token
  }
  return Object.fromEntries(await Promise.all(Object.keys(people).map(async (name) => [name, await tokenOf(name)])))
}

const introduceAll = async (call: Call, tokens: Record<Name, string>, { portraits }: Pictures): Promise<void> => {
  const names = Object.keys(people) as Array<Name>
  const ids = new Map<Name, string>()
  for (const name of names) {
    const { id } = await call(
      "PATCH",
      "/api/v1/accounts/update_credentials",
      tokens[name],
      formOf({
        display_name: people[name].displayName,
        note: people[name].note,
        avatar: portraits.get(name),
        "fields_attributes[0][name]": "Sample data",
        "fields_attributes[0][value]": "Not a real person"
      })
    )
    ids.set(name, id)
  }
  await Promise.all(
    names.flatMap((name) =>
      people[name].follows.map((other) => call("POST", `/api/v1/accounts/${ids.get(other)!}/follow`, tokens[name]))
    )
  )
}

const makePublish = (call: Call, tokens: Record<Name, string>, pictures: Pictures) => {
  const publish = async (post: Post, replyTo?: string): Promise<void> => {
    const { by, language = "en", likedBy = [], poll, replies = [], repostedBy = [] } = post
    const uploads = await Promise.all(
      (post.pictures ?? []).map(({ description, scene }) =>
        call("POST", "/api/v2/media", tokens[by], formOf({ file: pictures.scenes[scene], description }))
      )
    )
    const made = await call("POST", "/api/v1/statuses", tokens[by], {
      status: post.text,
      language,
      visibility: post.isDirect === true ? "direct" : "public",
      spoiler_text: post.warning,
      in_reply_to_id: replyTo,
      media_ids: uploads.map(({ id }) => id),
      poll: poll && { options: Object.keys(poll), expires_in: pollSeconds }
    })
    await Promise.all([
      ...likedBy.map((name) => call("POST", `/api/v1/statuses/${made.id}/favourite`, tokens[name])),
      ...repostedBy.map((name) => call("POST", `/api/v1/statuses/${made.id}/reblog`, tokens[name])),
      ...Object.values(poll ?? {}).flatMap((voters, choice) =>
        voters.map((name) => call("POST", `/api/v1/polls/${made.poll.id}/votes`, tokens[name], { choices: [choice] }))
      )
    ])
    for (const reply of replies) await publish(reply, made.id)
  }
  return publish
}

/** The server must have no owner and no rate limits. */
export const seed = async (url: string, setupLink: string, pictures: Pictures): Promise<Seeded> => {
  const call = makeCall(url)
  const password = newPassword()
  const tokens = await signUpAll(call, setupLink, password)
  await introduceAll(call, tokens, pictures)
  const publish = makePublish(call, tokens, pictures)
  for (const post of posts) await publish(post)
  return { password, publish }
}
