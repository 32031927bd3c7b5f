/** Adds an app's own ids to the `data` of an event. Those of accounts go only to private hooks. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Parts from "@rookery/domain/posts/Parts"
import type { AppStore } from "@rookery/store/apps/AppStore"
import type { Delivery, Hook } from "@rookery/store/webhooks/WebhookStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../accounts/AccountSchemas.ts"
import type { Status } from "../posts/PostSchemas.ts"

export interface Needs extends Pick<Deps, "hydration" | "reader"> {
  readonly apps: Pick<AppStore["Service"], "linksOf">
}

/** Any object in the data. Only accounts and mentions have a `username`. */
type Entity = Partial<Account & Status>

const add = (entity: Entity, ids: Entity): Entity => Object.assign(entity, ids)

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
    add(entity, { in_reply_to_external_id: Parts.read(parent?.rendered.post.parts).externalId })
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
    if (entity.username === undefined) add(entity, { in_reply_to_account_external_id: link.externalId })
    else add(entity, { external_id: link.externalId, app_id: String(link.app) })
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
export const ofDeletedAccount = ({ appIds }: Delivery) => ({
  external_id: appIds?.account,
  app_id: appIds?.app
})

export const ofDeletedPost = ({ appIds }: Delivery) => ({
  external_id: appIds?.post,
  account_external_id: appIds?.account,
  app_id: appIds?.app
})
