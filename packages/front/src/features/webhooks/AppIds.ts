/** Adds an app's own ids to the `data` of an event. Those of accounts go only to private hooks. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Parts from "@rookery/domain/posts/Parts"
import type { AppStore } from "@rookery/store/apps/AppStore"
import type { Delivery, Hook } from "@rookery/store/webhooks/WebhookStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"

export interface Needs extends Pick<Deps, "hydration" | "reader"> {
  readonly apps: Pick<AppStore["Service"], "linksOf">
}

/** What matters here of any object in the data. */
interface Entity {
  readonly id?: string
  /** Only accounts and mentions have it. */
  readonly username?: string
  readonly in_reply_to_id?: string | null
  readonly in_reply_to_account_id?: string | null
}

/** Custom fields are the app's, whatever they look like. */
const entitiesIn = (value: unknown): ReadonlyArray<Entity> =>
  typeof value !== "object" || value === null
    ? []
    : [value, ...Object.entries(value).flatMap(([key, inner]) => key === "custom" ? [] : entitiesIn(inner))]

const addToReplies = Effect.fnUntraced(function*(deps: Needs, hook: Hook, entities: ReadonlyArray<Entity>) {
  for (const entity of entities) {
    if (!entity.in_reply_to_id) continue
    const ids = [BigInt(entity.in_reply_to_id)]
    const [parent] = yield* hook.isPrivate ? deps.hydration.posts(ids) : deps.reader.visible(undefined, ids, "named")
    Object.assign(entity, { in_reply_to_external_id: Parts.read(parent?.rendered.post.parts).externalId })
  }
})

const addToAccounts = Effect.fnUntraced(function*({ apps }: Needs, entities: ReadonlyArray<Entity>) {
  const named = entities.flatMap((entity) => {
    const id = entity.username === undefined ? entity.in_reply_to_account_id : entity.id
    return id ? [[entity, AccountId.make(BigInt(id))] as const] : []
  })
  if (named.length === 0) return
  const links = new Map((yield* apps.linksOf(named.map(([, id]) => id))).map((link) => [link.account, link]))
  for (const [entity, id] of named) {
    const link = links.get(id)
    if (link === undefined) continue
    if (entity.username === undefined) Object.assign(entity, { in_reply_to_account_external_id: link.externalId })
    else Object.assign(entity, { external_id: link.externalId, app_id: String(link.app) })
  }
})

/** Takes and returns JSON. */
export const addTo = Effect.fnUntraced(function*(deps: Needs, hook: Hook, json: string) {
  const data: unknown = JSON.parse(json)
  const entities = entitiesIn(data)
  yield* addToReplies(deps, hook, entities)
  if (hook.isPrivate) yield* addToAccounts(deps, entities)
  return JSON.stringify(data)
})

/** What is deleted cannot be looked up, so its ids were kept with the delivery. */
export const ofDeletedAccount = ({ appIds }: Delivery): object => ({
  external_id: appIds?.account,
  app_id: appIds?.app
})

export const ofDeletedPost = ({ appIds }: Delivery): object => ({
  external_id: appIds?.post,
  account_external_id: appIds?.account,
  app_id: appIds?.app
})
