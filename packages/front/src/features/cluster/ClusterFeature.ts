/** The page for the cluster: its cells, processes and shards, and the way of a post. It works only on request. */
import * as ClusterView from "@rookery/domain/cluster/ClusterView"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { ClusterStore } from "@rookery/store/cluster/ClusterStore"
import { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import { Effect, Option, Schema, type Scope } from "effect"
import { Cells } from "../../datacenters/Cells.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import { named } from "../../http/Output.ts"
import { core, documented, personal } from "../../http/Route.ts"
import type { Feature } from "../Feature.ts"
import { administrative } from "../moderation/AdminAccess.ts"
import * as Overview from "./Overview.ts"
import * as PostWay from "./PostWay.ts"
import * as Watchers from "./Watchers.ts"

type Needs = Pick<Deps, "accounts" | "bus" | "directory" | "reader" | "settings">

const decodeCell = Input.decoder(Schema.Struct({
  cell: Input.maybe(Input.shortText(100)).annotateKey({
    description: "The name of the cell to describe in detail. Default: the one that answers"
  })
}))

const overviewDoc = {
  summary: "The cells of the server, and the processes, shards and links of one. It waits a second for them at most",
  input: decodeCell,
  answer: named<typeof ClusterView.Cluster.Type>("Cluster", "The state of the cluster", () => ClusterView.Cluster),
  errors: { 404: "No cell has this name" }
}

const wayDoc = {
  summary: "How a public post reaches its readers in each cell. This is today's state, not a record",
  answer: named<typeof ClusterView.Way.Type>("PostWay", "The actors and followers of a post", () => ClusterView.Way),
  errors: { 404: "The post does not exist, or is not public" }
}

export const make = (deps: Needs): Effect.Effect<Feature, never, AuthorStore | ClusterStore | Scope.Scope> =>
  Effect.gen(function*() {
    const cells = yield* Cells
    const needs = {
      ...deps,
      cluster: yield* ClusterStore,
      authors: yield* AuthorStore,
      describeRedis: Option.getOrUndefined(yield* Effect.serviceOption(SnapshotStore))?.describeServer
    }
    const [overviewOf, wayOf] = [yield* Overview.make(needs), yield* PostWay.make(needs)]
    const requireAdmin = Watchers.make(deps)
    const overview = personal("GET", "/api/x/admin/cluster", "admin:read", (request, me) =>
      Effect.gen(function*() {
        yield* requireAdmin(me)
        const cell = (yield* decodeCell(request.fields)).cell || cells.own
        if (!cells.names().includes(cell)) return yield* notFound("No cell has this name")
        return Answer.json(yield* overviewOf(cell))
      }))
    const way = administrative(
      deps,
      "GET",
      "cluster/posts/:id",
      "admin:read",
      wayDoc,
      ({ params }) => Effect.map(Effect.flatMap(Input.postId(params[0]!), wayOf), (found) => Answer.json(found))
    )
    return { routes: [documented({ ...core(overview), role: "admin" }, overviewDoc), way] }
  })
