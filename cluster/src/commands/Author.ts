/** `rookery author NAME --fanout push|pull|auto` */
import { load } from "@rookery/config/Load"
import { overrides } from "@rookery/domain/timelines/FanoutMode"
import { Console, Effect } from "effect"
import { Argument, Command, Flag } from "effect/cli"
import * as AdminLayer from "../admin/AdminLayer.ts"
import * as AuthorMode from "../admin/AuthorMode.ts"
import * as Status from "../admin/Status.ts"
import * as Derive from "../programs/Derive.ts"

const flags = {
  name: Argument.String("name").pipe(Argument.withDescription("the author's name, without @")),
  fanout: Flag.Literals("fanout", overrides).pipe(
    Flag.withDescription(
      "push: write to every follower's timeline; pull: merge when a follower reads; auto: decide by the number of followers"
    )
  )
}

/** During a change of mode, posts use both ways, so that no reader misses one. */
const modeText = { push: "push", pull: "pull", both: "both push and pull, until the change is done" } as const

export const command = Command.make("author", flags, ({ fanout, name }) =>
  Effect.gen(function*() {
    const configuration = yield* load
    const members = yield* Status.members
    const hasRunner = members.some((member) => member.kind === "runner" && member.healthy)
    const { mode } = hasRunner
      ? yield* AuthorMode.throughActor(name, fanout).pipe(AdminLayer.asMember(configuration))
      : yield* AuthorMode.throughStore(name, fanout, Derive.entities(configuration).threshold)
    yield* Console.log(`${name} is set to ${fanout}; now: ${modeText[mode]}`)
  }).pipe(AdminLayer.withStores)).pipe(
    Command.withDescription("Set how an author's posts reach their followers")
  )
