/** Fills a server with `People.ts`, through the public API. The server must not limit sign-ups. */
import { people, posts, type SeedPost } from "./People.ts"
import { landscape, portrait } from "./Pictures.ts"

export interface Seeded {
  /** Token and id by username. */
  readonly people: ReadonlyMap<string, { readonly token: string; readonly id: string }>
  /** Ids of the posts, in the order of `People.ts`. */
  readonly posts: ReadonlyArray<string>
}

export const password = "correct horse battery"

/** Makes a function that calls the API. It throws if the server refuses. */
export const makeCall =
  (url: string) =>
  async (
    method: string,
    path: string,
    token: string | undefined,
    body?: object | FormData
  ): Promise<Record<string, string>> => {
    const isForm = body instanceof FormData
    const answer = await fetch(url + path, {
      method,
      headers: {
        ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
        ...(isForm || body === undefined ? {} : { "content-type": "application/json" })
      },
      ...(body === undefined ? {} : { body: isForm ? body : JSON.stringify(body) })
    })
    if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`)
    return await answer.json() as Record<string, string>
  }

type Call = ReturnType<typeof makeCall>

export const fileForm = (
  name: string,
  file: Buffer,
  type: string,
  more: Readonly<Record<string, string>> = {}
): FormData => {
  const form = new FormData()
  form.set(name, new Blob([new Uint8Array(file)], { type }), `picture.${type.split("/")[1]}`)
  for (const [field, value] of Object.entries(more)) form.set(field, value)
  return form
}

/** Returns a token with which people can sign up. */
export const appTokenOf = async (call: Call, scope = "read write follow"): Promise<string> => {
  const app = await call("POST", "/api/v1/apps", undefined, {
    client_name: "Seed",
    redirect_uris: "urn:ietf:wg:oauth:2.0:oob",
    scopes: scope
  })
  const { access_token: appToken } = await call("POST", "/oauth/token", undefined, {
    ...app,
    grant_type: "client_credentials",
    scope
  })
  return appToken!
}

const signUpAll = async (call: Call): Promise<Seeded["people"]> => {
  const appToken = await appTokenOf(call)
  const made = new Map<string, { token: string; id: string }>()
  for (const { displayName, name, note } of people) {
    const { access_token: token } = await call("POST", "/api/v1/accounts", appToken, {
      username: name,
      email: `${name}@rookery.example`,
      password,
      agreement: true
    })
    const { id } = await call("PATCH", "/api/v1/accounts/update_credentials", token, {
      display_name: displayName,
      note: note ?? ""
    })
    const picture = await portrait(name)
    if (picture !== undefined) {
      await call("PATCH", "/api/v1/accounts/update_credentials", token, fileForm("avatar", picture, "image/png"))
    }
    made.set(name, { token: token!, id: id! })
  }
  for (const { follows = [], name } of people) {
    for (const other of follows) {
      await call("POST", `/api/v1/accounts/${made.get(other)!.id}/follow`, made.get(name)!.token)
    }
  }
  return made
}

const publish = async (
  call: Call,
  token: string,
  { language, pictures = [], poll, text, warning }: SeedPost,
  replyTo: string | undefined
): Promise<string> => {
  const media: Array<string> = []
  for (const { description, scene } of pictures) {
    const { id } = await call(
      "POST",
      "/api/v2/media",
      token,
      fileForm("file", await landscape(scene), "image/jpeg", { description })
    )
    media.push(id!)
  }
  const { id } = await call("POST", "/api/v1/statuses", token, {
    status: text,
    language: language ?? "en",
    media_ids: media,
    ...(warning === undefined ? {} : { spoiler_text: warning }),
    ...(replyTo === undefined ? {} : { in_reply_to_id: replyTo }),
    ...(poll === undefined ? {} : { poll: { options: poll, expires_in: 86_400 } })
  })
  return id!
}

export const seed = async (url: string): Promise<Seeded> => {
  const call = makeCall(url)
  const made = await signUpAll(call)
  const ids: Array<string> = []
  for (const post of posts) {
    const id = await publish(
      call,
      made.get(post.by)!.token,
      post,
      post.replyTo === undefined ? undefined : ids[post.replyTo]
    )
    ids.push(id)
    for (const name of post.likedBy ?? []) await call("POST", `/api/v1/statuses/${id}/favourite`, made.get(name)!.token)
    for (const name of post.repostedBy ?? []) await call("POST", `/api/v1/statuses/${id}/reblog`, made.get(name)!.token)
  }
  return { people: made, posts: ids }
}
