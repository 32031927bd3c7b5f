/**
 * Protects the pictures and clips of private groups. Apps load files without their token, so each viewer gets URLs with
 * a ticket that names them. Whether they are still a member is checked whenever a file is loaded. A ticket opens all
 * files of its group, and no change of a post can end it. So it never gets the additional week of MediaLinks.ts.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Audience from "@rookery/domain/posts/Audience"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Addresses } from "../../http/Addresses.ts"
import type { ApiError } from "../../http/Errors.ts"
import type { Fields } from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import { extend } from "../../read/ViewerState.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import type { Account } from "../auth/Identity.ts"
import { withTicket } from "../media/MediaJson.ts"

const readTicket = Input.tokens("ticket")

/** Stands for the holder of a ticket who reviews the group. Such a ticket is good until it expires. */
const reviewer = "review"

const privateGroupOf = (item: Hydrated): AccountId | undefined =>
  Audience.isPrivateGroup(audienceOf(item)) ? item.group?.row.id : undefined

const ticketFor = ({ mediaLinks }: Addresses, group: AccountId, viewer: Account): string => {
  const holder = viewer.reviews === group ? reviewer : String(viewer.id)
  return `${holder}.${mediaLinks?.tokenFor(`${group} ${holder}`) ?? ""}`
}

/** The addresses with which this viewer can load the files of a private group. Without a group, the usual ones. */
export const addressesIn = (
  addresses: Addresses,
  viewer: Account | undefined,
  group: AccountId | undefined
): Addresses =>
  group === undefined || viewer === undefined ? addresses : withTicket(addresses, ticketFor(addresses, group, viewer))

/** The addresses with which this viewer can load the files of a post that they may see. */
export const addressesFor = (addresses: Addresses, viewer: Account | undefined, item: Hydrated): Addresses =>
  addressesIn(addresses, viewer, privateGroupOf(item))

const hasFiles = (item: Hydrated): boolean => privateGroupOf(item) !== undefined && item.rendered.hasMedia

/** Adds the viewer's tickets to the viewer states. */
export const addTo = (others: ViewerStates, addresses: Addresses): ViewerStates => ({
  of: (viewer, items, committed) =>
    viewer === undefined || !items.some(hasFiles) ?
      others.of(viewer, items, committed) :
      Effect.map(others.of(viewer, items, committed), (known) => {
        const states = new Map(known)
        for (const item of items.filter(hasFiles)) {
          const ticket = ticketFor(addresses, privateGroupOf(item)!, viewer)
          extend(states, item.rendered.id, { fills: { ticket: () => ticket } })
        }
        return states
      })
})

/** Whether the query of a request opens the files of this private group now. */
export const opens = (
  { groups, settings }: Pick<Deps, "groups" | "settings">,
  group: AccountId,
  query: Fields
): Effect.Effect<boolean, ApiError | StoreError> => {
  const [holder = "", ...token] = readTicket(query).ticket.split(".")
  if (settings.mediaLinks?.isToken(`${group} ${holder}`, token.join(".")) !== true) return Effect.succeed(false)
  const id = Snowflake.parse(holder)
  return id === undefined ? Effect.succeed(holder === reviewer) : groups.isMember(group, AccountId.make(id))
}
