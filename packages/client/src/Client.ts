/** The client: every route by its method and path, and what takes more than one request. */
import type { MediaAttachment, Status } from "./Api.ts"
import * as Changes from "./live/Changes.ts"
import * as Live from "./live/Live.ts"
import * as LiveLists from "./live/LiveLists.ts"
import { RookeryError } from "./RookeryError.ts"
import type * as Routes from "./Routes.ts"
import * as Transport from "./Transport.ts"
import { sleep } from "./Waiting.ts"

type NewPost = Omit<Routes.Body<"post", "/api/v1/statuses">, "scheduled_at"> & {
  /** Pictures, a video or other files, which are uploaded first. */
  files?: Iterable<Blob>
}

type UploadOptions = Omit<Routes.Body<"post", "/api/v2/media">, "file"> & Routes.CallOptions

/** Each call returns the response's JSON, or rejects with a `RookeryError`. */
export interface Client extends Live.LiveMethods {
  readonly get: Routes.Call<"get">
  readonly post: Routes.Call<"post">
  readonly put: Routes.Call<"put">
  readonly patch: Routes.Call<"patch">
  readonly delete: Routes.Call<"delete">
  /** The pages of a list. Each is requested when the loop reaches it. */
  readonly pages: <P extends Routes.PagedPath>(
    path: P,
    ...input: Routes.Arguments<"get", P>
  ) => AsyncGenerator<Routes.Result<"get", P>, void>
  /** The items on all pages of a list. */
  readonly items: <P extends Routes.ListPath>(
    path: P,
    ...input: Routes.Arguments<"get", P>
  ) => AsyncGenerator<Routes.Item<P>, void>
  /** Publishes a post, once even if the request has to be repeated. */
  readonly publish: (post: NewPost, options?: Routes.CallOptions & Routes.KeyOptions) => Promise<Status>
  /** Uploads an attachment. For a video or an audio, it waits until the server has converted it. */
  readonly upload: (file: Blob, options?: UploadOptions) => Promise<MediaAttachment>
}

const conversionPollMillis = 1_000
const conversionMillisMax = 1_800_000

export const createClient = (options: Transport.ClientOptions): Client => {
  const send = Transport.make(options)
  const { host, onWrite } = LiveLists.make(send, options.liveRequestsPerMinute)

  const call = (method: Routes.Method) => async (route: string, input?: Transport.Sent): Promise<unknown> => {
    const { data } = await send(method, route, input).catch((error) => {
      if (method !== "get") onWrite(Changes.afterFailedWrite(error))
      throw error
    })
    if (method !== "get") onWrite(Changes.afterWrite(method, route, data))
    return data
  }

  async function* pages(route: string, input: Transport.Sent = {}): AsyncGenerator<unknown, void> {
    let { query } = input
    do {
      const received = await send("get", route, { ...input, query })
      // The last page has no link, and is usually empty. A filter can also leave an empty page in the middle.
      if (!Array.isArray(received.data) || received.data.length > 0) yield received.data
      query = Transport.nextQueryOf(received)
    } while (query !== undefined)
  }

  async function* items(route: string, input?: Transport.Sent): AsyncGenerator<unknown, void> {
    for await (const page of pages(route, input)) yield* page as Array<unknown>
  }

  const upload: Client["upload"] = async (file, { signal, ...fields } = {}) => {
    const cancel = signal && { signal }
    let media = await client.post("/api/v2/media", { body: { ...fields, file }, ...cancel })
    const deadline = Date.now() + conversionMillisMax
    while (media.url === null) {
      if (Date.now() > deadline) throw new RookeryError(`Attachment ${media.id} is not ready yet`, { code: "timeout" })
      await sleep(conversionPollMillis, signal)
      media = await client.get("/api/v1/media/{id}", { path: { id: media.id }, ...cancel })
    }
    return media
  }

  const publish: Client["publish"] = async ({ files = [], ...post }, how = {}) => {
    const ids = [...post.media_ids ?? []]
    // One after the other, since the server encodes one picture of an account at a time.
    for (const file of files) ids.push((await upload(file, how.signal && { signal: how.signal })).id)
    const body = ids.length === 0 ? post : { ...post, media_ids: ids }
    return await client.post("/api/v1/statuses", { ...how, body }) as Status
  }

  const client = {
    get: call("get"),
    post: call("post"),
    put: call("put"),
    patch: call("patch"),
    delete: call("delete"),
    pages,
    items,
    publish,
    upload,
    ...Live.make(
      host,
      options.headers?.[Transport.externalIdsHeader] === "true",
      (id) => client.post("/api/v1/markers", { body: { notifications: { last_read_id: id } } })
    )
  } as Client
  return client
}
