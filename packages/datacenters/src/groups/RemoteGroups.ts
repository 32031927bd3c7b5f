/** Implements the port `RemoteGroups` of fronts: sends a command to the datacenter that owns the group. */
import { Command, People } from "@rookery/domain/groups/Commands"
import type { Propagation } from "@rookery/front/datacenters/Propagation"
import type { RemoteGroups } from "@rookery/front/features/groups/GroupLookup"
import { ApiError, unavailable } from "@rookery/front/http/Errors"
import { Effect, Schema } from "effect"
import { answer, ask } from "../links/DatacenterCalls.ts"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as Topology from "../Topology.ts"

/** Suggested wait before a retry, in seconds. */
const retrySeconds = 5

const unreachable = unavailable("The datacenter of this group cannot be reached: try again later", retrySeconds)

const request = JsonMessage.kind(
  "group",
  { group: JsonMessage.Account, command: Schema.toCodecJson(Command) },
  {
    people: Schema.toCodecJson(People),
    refusal: Schema.optionalKey(
      Schema.Struct({ status: Schema.Int, error: Schema.String, code: Schema.optionalKey(Schema.String) })
    )
  }
)

const isRead = ({ _tag }: Command): boolean => _tag === "List" || _tag === "FindMember"

export const make = (topology: Topology.Linked, propagation: Propagation): RemoteGroups => ({
  run: (group, command) => {
    const owner = Topology.remoteOwnerOf(topology, group)
    const kind = isRead(command) ? { ...request, readsFrom: "fronts" as const } : request
    return owner === undefined ? undefined : ask(topology, owner, kind, { group, command }).pipe(
      Effect.mapError(() => unreachable),
      Effect.flatMap(({ people, refusal }) =>
        refusal === undefined ? Effect.succeed(people) : Effect.fail(new ApiError(refusal))
      ),
      Effect.tap(() => isRead(command) ? Effect.void : propagation.account(group))
    )
  },
  serve: (run) =>
    Effect.orDie(
      answer(topology, request, ({ command, group }) =>
        Topology.remoteOwnerOf(topology, group) !== undefined ?
          Effect.fail("the group belongs to another datacenter") :
          run(group, command).pipe(
            Effect.map((people) => ({ people })),
            Effect.catchTag(
              "ApiError",
              ({ code, error, status }) =>
                Effect.succeed({ people: [], refusal: { status, error, ...code !== undefined && { code } } })
            )
          ))
    )
})
