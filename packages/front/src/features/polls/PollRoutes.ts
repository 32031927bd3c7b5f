/** Shows polls, and counts votes. A poll has the id of its post. */
import * as Limits from "@rookery/domain/Limits"
import { choicesSum } from "@rookery/domain/polls/Poll"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, notFound, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import { documented, optional, personal, type Route, route } from "../../http/Route.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import type { Account } from "../auth/Identity.ts"
import * as PopularPosts from "../posts/PopularPosts.ts"
import * as PostChanges from "../posts/PostChanges.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { targetOf, viewerOf } from "../RouteSteps.ts"

type Needs = PostChanges.Needs & Pick<Deps, "blocksAndMutes" | "calls" | "follows" | "hydration" | "reader">

const decodeVote = Input.decoder(Schema.Struct({ choices: Schema.optionalKey(Input.listOf(Input.WholeNumber, 100)) }))

/** Answers with the poll of a status, as the viewer sees it; 404 if it has none. */
const answer = (deps: Needs, viewer: Account | undefined, item: Hydrated) =>
  Effect.flatMap(
    deps.reader.poll(viewer, item),
    (poll) => poll === undefined ? Effect.fail(notFound()) : Effect.succeed(Answer.json(poll))
  )

const read = (deps: Needs) =>
  route(
    "GET",
    "/api/v1/polls/:id",
    optional("read:statuses"),
    (request) => Effect.flatMap(targetOf(deps, request), (item) => answer(deps, viewerOf(request), item))
  )

const vote = (deps: Needs, popularPosts: PopularPosts.PopularPosts) =>
  personal("POST", "/api/v1/polls/:id/votes", "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const choices = Input.asList<string | number>((yield* decodeVote(request.fields)).choices).map(Number)
      const before = yield* popularPosts.toReactTo(request, me)
      if (choices.length === 0) {
        return yield* Effect.fail(withCode(invalid("Validation failed: Choices can't be blank"), "blank"))
      }
      if (choices.some((choice) => choice < 0 || choice >= Limits.pollOptionsMax)) {
        return yield* Effect.fail(
          withCode(invalid("Validation failed: The chosen vote option does not exist"), "unknown_choice")
        )
      }
      const post = yield* deps.calls.vote(before.rendered.id, me.id, choicesSum(choices))
      PostChanges.interacted(deps, me, post.id)
      return yield* answer(deps, me, yield* deps.hydration.fromPost(post, before))
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(read(deps), { summary: "One poll", answer: PostSchemas.Poll }),
  documented(vote(deps, PopularPosts.make(deps)), {
    summary: "Vote in a poll",
    input: decodeVote,
    fields: { choices: "Positions of options, from 0" },
    required: ["choices"],
    answer: PostSchemas.Poll
  })
]
