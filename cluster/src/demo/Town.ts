/** What the sample people do: join, follow, post and like. All of it goes through the public API. */
import { hash, randomBytes } from "node:crypto"
import { type Answer, type Call, formOf, makeCall, send, until } from "./Client.ts"
import clip from "./clip.json" with { type: "json" }
import { follows, member, type Name, owner, people, type Post, server, spammer } from "./Community.ts"
import type { Drawings } from "./Drawings.ts"

export interface Passwords {
  readonly owner: string
  readonly member: string
}

/** Ids of what a post answers or quotes, and of its group. */
type About = Partial<Record<"group" | "quoted" | "replyTo", string | undefined>>

export const newPassword = (): string => randomBytes(6).toString("hex")

const scope = "read write follow admin:read admin:write"
const pollSeconds = 3 * 86_400

const accountOf = (username: string, password: string) => ({ username, password, email: `${username}@example.org` })

/** A number that looks random, but is the same in each run. */
const hashOf = (text: string): number => Number.parseInt(hash("md5", text).slice(0, 8), 16)

const wouldFollow = (name: Name, other: Name): boolean =>
  name !== other && name !== spammer && other !== spammer &&
  (follows[name]?.includes(other) ?? hashOf(`${name} ${other}`) % 5 < 3)

/** Sets the server up. It must have no owner and no rate limits. */
export const found = async (
  url: string,
  setupLink: string,
  passwords: Passwords,
  drawings: Drawings,
  call: Call = makeCall(url)
) => {
  await send("POST", setupLink, { body: new URLSearchParams({ ...server, ...accountOf(owner, passwords.owner) }) })
  const registration = { client_name: "Sample data", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: scope }
  const app = await call("POST", "/api/v1/apps", undefined, registration)
  const grant = async (fields: object) =>
    (await call("POST", "/oauth/token", undefined, { ...app, scope, ...fields })).access_token
  const appToken = await grant({ grant_type: "client_credentials" })
  const residents = new Map<Name, { readonly id: string; readonly token: string }>()

  const as = <A = Answer>(name: Name, method: string, path: string, body?: object): Promise<A> =>
    call<A>(method, path, residents.get(name)!.token, body)
  const idOf = (name: Name): string => residents.get(name)!.id

  /** Creates an account, and returns its token. */
  const register = async (username: string, password = newPassword()): Promise<string> =>
    (await call("POST", "/api/v1/accounts", appToken, { ...accountOf(username, password), agreement: true }))
      .access_token

  const signUp = (name: Name): Promise<string> =>
    name === owner
      ? grant({ grant_type: "password", username: name, password: passwords.owner })
      : register(name, name === member ? passwords.member : undefined)

  const join = async (name: Name): Promise<void> => {
    const token = await signUp(name)
    const profile = formOf({
      display_name: people[name][0],
      note: people[name][1],
      avatar: drawings.portraits.get(name),
      "fields_attributes[0][name]": "Sample data",
      "fields_attributes[0][value]": "Not a real person"
    })
    residents.set(name, { token, id: (await call("PATCH", "/api/v1/accounts/update_credentials", token, profile)).id })
    const pairs = [...residents.keys()].flatMap((other) => [[name, other], [other, name]] as const)
    await Promise.all(
      pairs.filter(([one, other]) => wouldFollow(one, other))
        .map(([one, other]) => as(one, "POST", `/api/v1/accounts/${idOf(other)}/follow`))
    )
  }

  /** The server takes this video without ffmpeg too. */
  const uploadVideo = async (by: Name, description: string): Promise<Answer> => {
    const [file, thumbnail] = [Buffer.from(clip.mp4, "base64"), drawings.scenes.get("mist")]
    const made = await as(by, "POST", "/api/v2/media", formOf({ file, thumbnail, description }))
    await until("the video", async () => (await as(by, "GET", `/api/v1/media/${made.id}`)).url !== null)
    return made
  }

  const publish = async (post: Post, about: About = {}): Promise<Answer> => {
    const { by, file, language = "en", pictures = [], poll, video } = post
    const uploads = await Promise.all([
      ...pictures.map(({ description, scene }) =>
        as(by, "POST", "/api/v2/media", formOf({ file: drawings.scenes.get(scene), description }))
      ),
      ...video === undefined ? [] : [uploadVideo(by, video)],
      ...file === undefined ? [] : [as(by, "POST", "/api/v2/media", formOf({ file: new File([file.text], file.name) }))]
    ])
    return await as(by, "POST", "/api/v1/statuses", {
      status: post.text,
      content_type: post.isMarkdown === true ? "text/markdown" : undefined,
      reply_policy: post.replyPolicy,
      language,
      visibility: post.isDirect === true ? "direct" : "public",
      spoiler_text: post.warning,
      in_reply_to_id: about.replyTo,
      quoted_status_id: about.quoted,
      group_id: about.group,
      media_ids: uploads.map(({ id }) => id),
      poll: poll && { options: Object.keys(poll), expires_in: pollSeconds }
    })
  }

  /** Who would like a post, the keenest first. */
  const fansOf = (author: string, text: string): ReadonlyArray<Name> =>
    [...residents.keys()].filter((name) => name !== author && name !== spammer)
      .toSorted((a, b) => hashOf(a + text) - hashOf(b + text))

  const like = (name: Name, id: string, emoji?: string) =>
    emoji === undefined
      ? as(name, "POST", `/api/v1/statuses/${id}/favourite`)
      : as(name, "PUT", `/api/x/statuses/${id}/reaction`, { emoji })

  /** Gives a post its likes, reactions and votes. */
  const react = async (post: Post, made: Answer): Promise<void> => {
    const { by, isDirect, likes = isDirect === true ? 0 : 1 + hashOf(post.text) % 5, poll = {}, text } = post
    await Promise.all([
      ...fansOf(by, text).slice(0, likes).map((name, n) => like(name, made.id, post.reactions?.[n])),
      ...Object.values(poll).flatMap((voters, choice) =>
        voters.map((name) => as(name, "POST", `/api/v1/polls/${made.poll.id}/votes`, { choices: [choice] }))
      )
    ])
  }

  return { as, idOf, has: (name: Name) => residents.has(name), register, join, publish, fansOf, like, react }
}

export type Town = Awaited<ReturnType<typeof found>>
