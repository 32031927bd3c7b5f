/** Makes the front's `GroupLookup`. */
import { GroupStore } from "@rookery/store/groups/GroupStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import * as ViewerContext from "../../read/ViewerContext.ts"
import type { Account } from "../auth/Identity.ts"
import { type GroupLookup, noRemoteGroups, type RemoteGroups, type Run } from "./GroupLookup.ts"
import * as GroupOwner from "./GroupOwner.ts"

type Needs = Omit<GroupOwner.Needs, "moderation" | "relations" | "store"> & Pick<Deps, "remotePosts" | "tables">

type Stores = GroupStore | ModerationStore | RelationStore

export const make = (
  deps: Needs,
  remote: RemoteGroups = noRemoteGroups
): Effect.Effect<GroupLookup, never, Scope.Scope | Stores> =>
  Effect.gen(function*() {
    const store = yield* GroupStore
    const here = GroupOwner.make({
      ...deps,
      store,
      moderation: yield* ModerationStore,
      relations: yield* RelationStore
    })
    yield* remote.serve(here)
    const exist = yield* deps.tables.watch(["groups"], store.exist)
    const run: Run = (group, command) => remote.run(group, command) ?? here(group, command)
    // The watch may be a second behind the server's first group. Its members know better.
    const mayExist = (me: Account) =>
      exist.current()
        ? Effect.succeed(true)
        : Effect.map(deps.blocksAndMutes.of(me, () => []), (bits) => [...bits.values()].some(ViewerContext.isMember))
    return {
      store,
      run,
      find: (id) => Effect.map(store.byIds([id]), ([group]) => group),
      addressed: (me, names) => Effect.flatMap(mayExist(me), (may) => may ? store.byNames(names) : Effect.succeed([])),
      isMember: (group, account) =>
        Effect.map(
          (deps.remotePosts.isRemote(account) ? run : here)(group, { _tag: "FindMember", account }),
          (found) => found.length > 0
        ),
      created: exist.reload
    }
  })
