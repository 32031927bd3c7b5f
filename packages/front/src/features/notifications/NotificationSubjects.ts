/** The entities in notifications that are not about a post. The feature that owns such an entity provides it. */
import { descriptions, has, type KindWith, type NotificationKind } from "@rookery/domain/notifications/Notification"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Addresses } from "../../http/Addresses.ts"
import type { Exactly } from "../../http/json/Mismatches.ts"
import * as ReactionJson from "../posts/reactions/ReactionJson.ts"
import type { Notification } from "./NotificationSchemas.ts"

type Kind = KindWith<"entity">

type Described<K extends Kind> = Notification[(typeof descriptions)[K]["entity"]]

/** Returns entities by id, without the missing ones. */
type Load<A = object> = (ids: ReadonlyArray<bigint>) => Effect.Effect<ReadonlyMap<bigint, A>, StoreError>

export interface NotificationSubjects {
  /** Call it while the front starts. */
  readonly provide: <K extends Kind, A extends object = never>(
    kind: K & NoInfer<Exactly<A, Described<K>>>,
    load: Load<A>
  ) => void
  readonly loaders: ReadonlyMap<Kind, Load>
  /** For the emoji of likes. */
  readonly addresses: Addresses
}

export const make = (addresses: Addresses): NotificationSubjects => {
  const loaders = new Map<Kind, Load>()
  return { provide: (kind, load) => void loaders.set(kind, load), loaders, addresses }
}

/** A notification or a group. */
interface About {
  readonly kind: NotificationKind
  readonly subject?: bigint
  readonly emoji?: string
  readonly isImportant?: true
}

/** The fields that the subject adds to a notification. Undefined if it is missing, so that nothing can be shown. */
export type FieldsOf = (about: About) => object | undefined

export const load = (
  subjects: NotificationSubjects,
  rows: ReadonlyArray<About>
): Effect.Effect<FieldsOf, StoreError> =>
  Effect.gen(function*() {
    const found = new Map<Kind, ReadonlyMap<bigint, object>>()
    for (const [kind, loader] of subjects.loaders) {
      const ids = rows.flatMap((row) => row.kind === kind ? row.subject ?? [] : [])
      if (ids.length > 0) found.set(kind, yield* loader(ids))
    }
    return ({ emoji, isImportant, kind, subject = 0n }: About) => {
      if (isImportant) return { important: true } satisfies Partial<Notification>
      if (!has(kind, "entity")) return ReactionJson.ofLike(emoji, subjects.addresses)
      if (kind === "review.approval" && subject === 0n) return {}
      const entity = found.get(kind)?.get(subject)
      return entity && { [descriptions[kind].entity]: entity }
    }
  })
