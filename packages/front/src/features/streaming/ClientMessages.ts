/** Handles messages from clients on an open stream, which start and stop streams. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Exit, Schema } from "effect"
import * as FeedInput from "../feeds/FeedInput.ts"
import * as OwnKinds from "../notifications/OwnKinds.ts"
import { answer, type Client, countMessage } from "./Client.ts"
import * as Frames from "./Frames.ts"
import * as StreamNames from "./StreamNames.ts"
import type { Streams } from "./Streams.ts"
import * as Subscriptions from "./Subscriptions.ts"

type Needs = Pick<Streams, "limits" | "lists" | "subscriptions">

const Change = Schema.Struct({
  type: Schema.Literals(["subscribe", "unsubscribe"]),
  stream: Schema.String,
  tag: Schema.optionalKey(Schema.NullOr(Schema.String)),
  list: Schema.optionalKey(Schema.NullOr(Schema.Union([Schema.String, Schema.Int]))),
  feed: Schema.optionalKey(Schema.NullOr(Schema.Union([Schema.String, Schema.Int]))),
  group: Schema.optionalKey(Schema.NullOr(Schema.String)),
  posts: Schema.optionalKey(Schema.String),
  /** Only the web app sends it (sweeps/EditedProfiles.ts). Empty for no profile. */
  profile: Schema.optionalKey(Schema.String),
  supported_types: Schema.optionalKey(Schema.Unknown)
})

/** Scripts in a browser can neither send nor see the pings of the protocol. */
const Ping = Schema.Struct({ type: Schema.Literal("ping") })

const decode = Schema.decodeUnknownExit(Schema.fromJsonString(Schema.Union([Change, Ping])))

/** A subscription to a list, a group or reactions counts as this many more messages, since it costs a query. */
const listWeight = 9

const covers = (client: Client, key: string): boolean =>
  StreamNames.scopeOf(key) === "read:notifications" ? client.mayReadNotifications : client.mayReadStatuses

/** Starts a stream. Returns an error message if the client may not have it. */
export const start = (
  { lists, subscriptions }: Needs,
  client: Client,
  key: string,
  tag?: string
): string | undefined => {
  if (!covers(client, key)) return "This action is outside the authorized scopes"
  if (!Subscriptions.add(subscriptions, client, key)) return "Too many streams on one connection"
  const spelled = tag === undefined ? key : StreamNames.asSpelled(key, tag)
  if (spelled === key) client.spellings?.delete(key)
  else (client.spellings ??= new Map()).set(key, spelled)
  lists.start(client, key)
  return undefined
}

/** Handles a message. Answers an invalid one with an error frame. */
export const receive = (clients: Needs, client: Client, data: string): void => {
  const bufferMax = clients.limits.socketBufferMax
  const message = decode(data)
  if (!Exit.isSuccess(message)) return answer(client, Frames.error("The message is invalid"), bufferMax)
  if (message.value.type === "ping") return answer(client, Frames.pong, bufferMax)
  const { feed, group, list, posts, profile, stream, supported_types, tag, type } = message.value
  const parsed = StreamNames.parse(stream, {
    tag: tag ?? undefined,
    list: list?.toString(),
    group: group ?? undefined,
    feed: feed?.toString(),
    posts
  })
  if (parsed === undefined) return answer(client, Frames.error("Unknown stream type"), bufferMax)
  const key = StreamNames.forApp(parsed, client.app)
  if (key === undefined) return answer(client, Frames.error(FeedInput.onlyForApps), bufferMax)
  if (type === "unsubscribe") return Subscriptions.remove(clients.subscriptions, client, key)
  if (
    (StreamNames.listOf(key) ?? StreamNames.groupOf(key) ?? StreamNames.postsOf(key)) !== undefined &&
    !countMessage(client, listWeight)
  ) return
  const wrong = start(clients, client, key, tag ?? undefined)
  if (wrong !== undefined) return answer(client, Frames.error(wrong), bufferMax)
  if (profile !== undefined) client.profile = Snowflake.parse(profile)?.toString()
  if (supported_types !== undefined) client.subscribedKinds = OwnKinds.namedIn({ supported_types })
}
