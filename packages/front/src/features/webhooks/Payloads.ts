/**
 * Renders the `data` of an event, from what is stored now. So nothing deleted is sent. A hook that is not private gets
 * only what a visitor may see.
 */
import * as FollowVisibility from "@rookery/domain/graph/FollowVisibility"
import * as Groups from "@rookery/domain/groups/Groups"
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { kinds } from "@rookery/domain/notifications/Notification"
import type * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import type { Delivery, Hook } from "@rookery/store/webhooks/WebhookStore"
import { Data, Effect } from "effect"
import * as JsonText from "../../http/json/JsonText.ts"
import type { Mismatches, None } from "../../http/json/Mismatches.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as GroupJson from "../groups/GroupJson.ts"
import * as AdminReportJson from "../moderation/reports/AdminReportJson.ts"
import * as AdminAccountJson from "../moderation/sanctions/AdminAccountJson.ts"
import * as Notifications from "../notifications/Notifications.ts"
import * as ReactionJson from "../posts/reactions/ReactionJson.ts"
import * as AppIds from "./AppIds.ts"
import type { DataOf } from "./WebhookSchemas.ts"

export type Needs = AppIds.Needs & AdminReportJson.Needs & GroupJson.Needs & Notifications.NotificationDeps & {
  readonly notifications: NotificationStore["Service"]
  readonly posts: PostStore["Service"]
}

/** Nothing is sent. Only `isTemporary` is worth another attempt. */
export class Withheld extends Data.TaggedError("Withheld")<{ readonly reason: string; readonly isTemporary?: true }> {}

const deleted = new Withheld({ reason: "its subject is deleted" })
const notPublic = new Withheld({ reason: "visitors cannot see its subject, and the hook is not private" })
const membersOnly = new Withheld({ reason: "the server is for members only, and the hook is not private" })
const hidden = new Withheld({ reason: "its recipient does not see the notification" })
const unavailable = new Withheld({ reason: "the datacenter of its subject does not answer", isTemporary: true })

type Rendered<A> = Effect.Effect<A, StoreError | Withheld>
/**
 * Returns JSON. Statuses stay text throughout, since their custom fields may have numbers that a double cannot hold.
 */
type Render = (deps: Needs, hook: Hook, delivery: Delivery) => Rendered<JsonText.Text<unknown>>

const accountRow = (deps: Needs, id: bigint): Rendered<AccountRow> =>
  Effect.flatMap(
    deps.accounts.byIds([AccountId.make(id)]),
    ([row]) => row === undefined || row.username === "" ? Effect.fail(deleted) : Effect.succeed(row)
  )

/** Somebody who did something. What suspended people did is hidden from visitors. */
const participant = (deps: Needs, hook: Hook, id: bigint): Rendered<AccountRow> =>
  Effect.filterOrFail(accountRow(deps, id), (row) => hook.isPrivate || row.disabledAt === null, () => notPublic)

const profileOf = ({ settings }: Needs, row: AccountRow) => AccountJson.whole(row, settings)

const statusOf = Effect.fnUntraced(function*({ hydration, reader }: Needs, hook: Hook, id: bigint) {
  const [item] = yield* hydration.posts([id])
  if (item === undefined) return yield* hydration.isUnavailable(id) ? unavailable : deleted
  if (!hook.isPrivate && (yield* reader.visible(undefined, [id], "named")).length === 0) return yield* notPublic
  return JsonText.textOf(yield* reader.presentOne(undefined, item))
})

/** A private hook gets Mastodon's `Admin::Account`, and another one the public part of it. */
const account = Effect.fnUntraced(function*(deps: Needs, hook: Hook, { actor }: Delivery) {
  if (hook.isPrivate) {
    const whole = (yield* AdminAccountJson.byIds(deps, [actor!])).get(actor!)
    return whole === undefined ? yield* deleted : JsonText.of(whole)
  }
  const row = yield* accountRow(deps, actor!)
  if (row.pending === true) return yield* notPublic
  const shown = AccountJson.entity(row, deps.settings)
  return JsonText.of({ id: shown.id, username: shown.username, created_at: shown.created_at, account: shown })
})

const status = (deps: Needs, hook: Hook, { object }: Delivery) => statusOf(deps, hook, object!)

const editedStatus = Effect.fnUntraced(function*(deps: Needs, hook: Hook, delivery: Delivery) {
  // The announcement of the edit, or a lock, may not have reached this front's cache yet.
  deps.hydration.dropPost(delivery.object!)
  const [item] = yield* deps.hydration.posts([delivery.object!])
  if (item?.group !== undefined) yield* deps.reader.threads.reloadLocks
  return yield* status(deps, hook, delivery)
})

const factsOf = ({ hideCollections, locked }: AccountRow): number =>
  (hideCollections ? FollowVisibility.facts.hidesFollows : 0) | (locked ? FollowVisibility.facts.locked : 0)

const isListed = (follower: AccountRow, followee: AccountRow): boolean =>
  FollowVisibility.isFollowVisible(factsOf(follower), factsOf(followee))

const follow = Effect.fnUntraced(function*(deps: Needs, hook: Hook, { actor, object }: Delivery) {
  const [follower, followee] = [yield* participant(deps, hook, actor!), yield* participant(deps, hook, object!)]
  // A follow can be queued before this datacenter knows that its target is a group, which may be private.
  if (!hook.isPrivate && (!Groups.isPerson(followee) || !isListed(follower, followee))) return yield* notPublic
  return JsonText.of({ account: profileOf(deps, follower), target_account: profileOf(deps, followee) })
})

const favourite = Effect.fnUntraced(function*(deps: Needs, hook: Hook, { actor, event, object }: Delivery) {
  const liker = yield* participant(deps, hook, actor!)
  const emoji = event === "favourite.deleted" ? undefined : yield* deps.posts.emojiOf(liker.id, PostId.make(object!))
  const plain = { account: profileOf(deps, liker), ...ReactionJson.ofLike(emoji, deps.settings) }
  return JsonText.object(plain, { status: yield* statusOf(deps, hook, object!) })
})

const groupOf = Effect.fnUntraced(function*(deps: Needs, hook: Hook, id: bigint) {
  const [entity] = yield* GroupJson.entities(deps, undefined, yield* deps.groups.store.byIds([AccountId.make(id)]))
  if (entity === undefined) return yield* deleted
  return hook.isPrivate || entity.visibility === "public" ? JsonText.of(entity) : yield* notPublic
})

const group = (deps: Needs, hook: Hook, { object }: Delivery) => groupOf(deps, hook, object!)

const membership = Effect.fnUntraced(function*(deps: Needs, hook: Hook, { actor, object }: Delivery) {
  const [member, joined] = [yield* participant(deps, hook, actor!), yield* participant(deps, hook, object!)]
  if (!hook.isPrivate && !isListed(member, joined)) return yield* notPublic
  return JsonText.object({ account: profileOf(deps, member) }, { group: yield* groupOf(deps, hook, object!) })
})

const report = Effect.fnUntraced(function*(deps: Needs, _hook: Hook, { object }: Delivery) {
  const [entity] = yield* AdminReportJson.entities(deps, yield* deps.moderation.reportsByIds([object!]))
  return entity === undefined ? yield* deleted : JsonText.of(entity)
})

/** The notification as its recipient sees it now. */
const notification = Effect.fnUntraced(function*(deps: Needs, _hook: Hook, { actor, object }: Delivery) {
  const recipient = yield* accountRow(deps, actor!)
  if (recipient.disabledAt !== null || recipient.frozen === true) return yield* hidden
  const filter = { kinds, from: undefined, includeFiltered: false }
  const [row] = yield* deps.notifications.page(recipient.id, filter, {
    before: object! + 1n,
    after: object! - 1n,
    limit: 1
  })
  if (row === undefined) return yield* hidden
  const [shown] = yield* Notifications.show(deps, recipient, [row])
  if (shown === undefined) {
    return yield* row.object !== null && deps.hydration.isUnavailable(row.object) ? unavailable : hidden
  }
  return JsonText.object({ account: profileOf(deps, recipient) }, { notification: Notifications.json(shown) })
})

const fixed = <A>(data: (delivery: Delivery) => A) => (_deps: Needs, _hook: Hook, delivery: Delivery) =>
  Effect.succeed(JsonText.of(data(delivery)))

const renderers = {
  "ping": fixed(({ hook }) => ({ webhook_id: String(hook) })),
  "account.created": account,
  "account.approved": account,
  "account.updated": account,
  "account.deleted": fixed((one) => ({ id: String(one.actor), ...AppIds.ofDeletedAccount(one) })),
  "status.created": status,
  "status.updated": editedStatus,
  "status.deleted": fixed((one) => ({
    id: String(one.object),
    account_id: String(one.actor),
    ...AppIds.ofDeletedPost(one)
  })),
  "follow.created": follow,
  "follow.deleted": follow,
  "favourite.created": favourite,
  "favourite.updated": favourite,
  "favourite.deleted": favourite,
  "group.created": group,
  "group.updated": group,
  "group.deleted": fixed((one) => ({ id: String(one.object), ...AppIds.ofDeletedAccount(one) })),
  "group.joined": membership,
  "group.left": membership,
  "report.created": report,
  "report.updated": report,
  "notification.created": notification
} satisfies Record<Webhooks.EventOrPing, Render>

type Sent<Type extends Webhooks.EventOrPing> = JsonText.ValueOf<Effect.Success<ReturnType<(typeof renderers)[Type]>>>

type _Checked = None<
  { [Type in Webhooks.EventOrPing]: `${Type}${Mismatches<Sent<Type>, DataOf<Type>>}` }[Webhooks.EventOrPing]
>

/** Returns the bytes that are signed and sent. */
export const bodyOf = Effect.fnUntraced(function*(deps: Needs, hook: Hook, delivery: Delivery) {
  const { event, happenedAt } = delivery
  if (!Object.hasOwn(renderers, event)) {
    return yield* new Withheld({ reason: "only a newer version of Rookery knows this event", isTemporary: true })
  }
  if (event !== "ping" && !hook.isPrivate && deps.settings.withholdsFromHooks?.() === true) return yield* membersOnly
  const render: Render = renderers[event]
  const data = yield* AppIds.addTo(deps, hook, yield* render(deps, hook, delivery))
  return Buffer.from(`{"type":"${event}","timestamp":"${happenedAt.toISOString()}","data":${data}}`)
})
