/**
 * Implements the port `RemoteProfiles` of fronts: asks the owner of an account for the featured hashtags, accounts and
 * posts.
 */
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { RemoteProfiles } from "@rookery/front/features/accounts/FeaturedProfiles"
import { unavailable } from "@rookery/front/http/Errors"
import { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect } from "effect"
import { answer, ask } from "../links/DatacenterCalls.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import * as Topology from "../Topology.ts"

/** Suggested wait before a retry, in seconds. */
const retrySeconds = 5

const unreachable = unavailable("The datacenter of this account cannot be reached: try again later", retrySeconds)

/** Answers other datacenters' questions about local accounts, until the scope closes. */
const serve = (topology: Topology.Linked) =>
  Effect.gen(function*() {
    const featuredTags = yield* FeaturedTagStore
    const relations = yield* RelationStore
    const savedPosts = yield* SavedPostStore
    yield* answer(topology, IdentityRequests.featured, ({ account }) =>
      Effect.gen(function*() {
        const id = AccountId.make(BigInt(account))
        const tags = yield* featuredTags.list(id)
        const { accounts } = yield* relations.list("endorsements", id, {
          before: undefined,
          after: undefined,
          limit: IdentityRequests.featuredPeopleMax,
          withoutPrivateGroups: true
        })
        const pins = yield* savedPosts.pins(id)
        return {
          tags: tags.map((tag) => ({ ...tag, id: String(tag.id) })),
          people: accounts.map((row) => String(row.id)),
          pins: pins.map(String)
        }
      }))
  })

export const make = (topology: Topology.Linked) =>
  Effect.as(
    serve(topology),
    {
      featured: (account) => {
        const owner = Topology.remoteOwnerOf(topology, account)
        return owner === undefined ?
          undefined :
          Effect.mapBoth(ask(topology, owner, IdentityRequests.featured, { account: String(account) }), {
            onFailure: () => unreachable,
            onSuccess: ({ people, pins, tags }) => ({
              tags: tags.map((tag) => ({ ...tag, id: BigInt(tag.id) })),
              people: people.map((id) => AccountId.make(BigInt(id))),
              pins: pins.map((id) => PostId.make(BigInt(id)))
            })
          })
      }
    } satisfies RemoteProfiles
  )
