/** The directory: accounts that want to be found. */
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, optional, type Route, route } from "../../http/Route.ts"
import { accountPage, viewerOf } from "../RouteSteps.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"
import * as AccountSchemas from "./AccountSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "remotePosts" | "settings"> {
  readonly searchAndTrends: SearchAndTrends
}

const decode = Input.decoder(Schema.Struct({
  ...Input.Offsets,
  order: Schema.optionalKey(Schema.Literals(["active", "new", ""])),
  local: Schema.optionalKey(Input.Flag)
}))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(
    extra(route("GET", "/api/v1/directory", optional("read:accounts"), (request) =>
      Effect.gen(function*() {
        const input = yield* decode(request.fields)
        const ids = yield* deps.searchAndTrends.directory(input.order || "active", input.local === true)
        const page = yield* accountPage(deps, ids, viewerOf(request), Input.offsetBounds(input, 40, 80))
        return Answer.partial(Answer.json(page), yield* deps.remotePosts.discovery.isPartial)
      }))),
    {
      summary: "Accounts that want to be found",
      input: decode,
      fields: { order: "By their last post (the default), or by their age", local: "Only accounts of this site" },
      answer: Output.partial(Output.list(AccountSchemas.Account))
    }
  )
]
