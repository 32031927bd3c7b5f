/** Plays the story, and compares the answers of cells with those of one server. */
import { assert } from "@effect/vitest"
import { Effect, References, type Scope } from "effect"
import { differences } from "./Answers.ts"
import * as Exceptions from "./Exceptions.ts"
import * as Routes from "./Routes.ts"
import type { Servers } from "./Servers.ts"
import * as Stage from "./Stage.ts"
import * as Cast from "./story/Cast.ts"
import { chapters as story } from "./story/Chapters.ts"
import type { Surroundings } from "./Surroundings.ts"

export type Chapters = Readonly<Record<string, (cast: Cast.Cast, stage: Stage.Stage) => Promise<unknown>>>

interface Options {
  /** The play on one server. */
  readonly expected?: { readonly steps: ReadonlyArray<Stage.Step> }
  readonly chapters?: Chapters
  readonly excusing?: typeof Exceptions.excusing
}

const shown = (value: unknown) => JSON.stringify(value)?.slice(0, 400)

export const play = async (
  servers: Servers,
  around: Surroundings,
  { chapters = story, excusing = Exceptions.excusing, expected }: Options = {}
) => {
  const answers = new Map(expected?.steps.map(({ answer, key }) => [key, answer]))
  const compare = (step: Stage.Step) =>
    differences(answers.get(step.key) ?? "no such request", step.answer)
      .map((difference) => ({ step, ...difference, excuse: excusing(step, difference) }))
  const document = await (await fetch(`${servers.cell(0).url}/api/x/openapi.json`)).json()
  const routes = Routes.namesIn(document)
  let failures = 0
  const wantsAgain = (step: Stage.Step, attempts: number) => {
    if (expected === undefined || compare(step).every(({ excuse }) => excuse !== undefined)) return false
    // A run that has failed anyway only has to list the rest.
    if (attempts < (failures < 3 ? 20 : 2)) return true
    failures++
    return false
  }
  const stage = Stage.make(servers, { routeOf: Routes.makeFinder(routes), wantsAgain })
  const cast = Cast.make(stage, servers, around)
  for (const [name, chapter] of Object.entries(chapters)) {
    await stage.play(name, () => chapter(cast, stage))
    await servers.settle()
    stage.faults.push(...(await servers.auditCaches()).map((entry) => `after "${name}", the cache has wrong ${entry}`))
  }
  const found = expected === undefined ? [] : stage.steps.flatMap(compare)
  const played = new Set(stage.steps.map(({ key }) => key))
  const problems = [
    ...stage.faults.map((fault) => `on ${expected === undefined ? "one server" : "cells"}: ${fault}`),
    ...(expected?.steps ?? []).filter(({ key }) => !played.has(key)).map(({ place, route }) =>
      `${place} ${route}: not sent to cells`
    ),
    ...found.filter(({ excuse }) => excuse === undefined).map(({ cells, one, path, step }) =>
      `${step.place} ${step.by}${step.isAtOnce ? ", at once" : ""}, in "${step.chapter}": ` +
      `${step.route} (${step.parameters.join()}): ${path} is ${shown(cells)} on cells, and ${shown(one)} on one server`
    )
  ]
  return { steps: stage.steps, document, routes, problems, excuses: new Set(found.map(({ excuse }) => excuse)) }
}

const today = () => new Date().toISOString().slice(0, 10)

/** Fails with all problems that `plays` returns. */
export const requireNoProblems = Effect.fnUntraced(
  function*(plays: Effect.Effect<ReadonlyArray<string>, unknown, Scope.Scope>) {
    const problems = plays.pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Warn"))
    const day = today()
    const first = yield* problems
    // Many answers count by the day.
    const found = first.length > 0 && today() !== day ? yield* problems : first
    if (found.length > 0) assert.fail([...new Set(found)].join("\n"))
  }
)
