/**
 * Plays one story on one server and on three cells, and compares all answers (I21). The story must use every route and
 * query parameter of the OpenAPI document, and every type of notification. Its chapters are in story/.
 */
import { assert, it } from "@effect/vitest"
import { Effect, References } from "effect"
import * as Written from "../../ids/Written.ts"
import { differences } from "./Answers.ts"
import * as Exceptions from "./Exceptions.ts"
import * as Routes from "./Routes.ts"
import * as Servers from "./Servers.ts"
import * as Stage from "./Stage.ts"
import * as Cast from "./story/Cast.ts"
import { chapters } from "./story/Chapters.ts"
import * as Surroundings from "./Surroundings.ts"

type Expected = ReadonlyMap<string, Stage.Step>

const accountMachines = Array.from({ length: 64 }, (_, i) => 16 + i)

/** What must have its account's machine number (decision 217). A number is the purpose of a picture. */
const writtenKinds = [
  ...["archive", "email", "password", "sign-up"].map((purpose) => `account_keys ${purpose}`),
  ..."accounts,media 0,media 1,media 2,posts,posts repost".split(","),
  ..."oauth_codes,oauth_logins,oauth_tokens,pending_logins provider,pending_logins second factor".split(",")
]

const compare = (expected: Expected, step: Stage.Step) =>
  differences(expected.get(step.key)?.answer ?? "no such request", step.answer)
    .map((difference) => ({ step, ...difference, excuse: Exceptions.excusing(step, difference) }))

const play = Effect.fnUntraced(function*(cells: 1 | 3, around: Surroundings.Surroundings, expected?: Expected) {
  const [servers, secrets] = [yield* Servers.start(cells, { accountMachines }), yield* Written.watchSecrets]
  return yield* Effect.promise(async () => {
    if (cells === 1) await servers.inAll(Written.watchRows)
    const document = await (await fetch(`${servers.cell(0).url}/api/x/openapi.json`)).json()
    const routes = Routes.namesIn(document)
    let failures = 0
    const wantsAgain = (step: Stage.Step, attempts: number) => {
      if (expected === undefined || compare(expected, step).every(({ excuse }) => excuse !== undefined)) return false
      // A run that has failed anyway only has to list the rest.
      if (attempts < (failures < 3 ? 20 : 2)) return true
      failures++
      return false
    }
    const stage = Stage.make(servers, { routeOf: Routes.makeFinder(routes), wantsAgain })
    const cast = Cast.make(stage, servers, around)
    for (const [name, chapter] of Object.entries(chapters)) {
      await stage.play(name, () => chapter(cast))
      await servers.settle()
      stage.faults.push(
        ...(await servers.auditCaches()).map((entry) => `after "${name}", the cache has wrong ${entry}`)
      )
    }
    if (cells === 1) {
      const [{ kinds, wrong }] = await servers.inAll(Written.check(accountMachines, secrets))
      stage.faults.push(
        ...wrong.map((kind) => `a row of "${kind}" lacks its account's machine number`),
        ...writtenKinds.filter((kind) => !kinds.includes(kind)).map((kind) => `the story makes no row of "${kind}"`)
      )
    }
    return { ...stage, document, routes }
  })
}, Effect.scoped)

const shown = (value: unknown) => JSON.stringify(value)?.slice(0, 400)

const problems = Effect.gen(function*() {
  const around = yield* Surroundings.start
  const one = yield* play(1, around)
  const expected = new Map(one.steps.map((step) => [step.key, step]))
  const cells = yield* play(3, around, expected)
  const found = cells.steps.flatMap((step) => compare(expected, step))
  const played = new Set(cells.steps.map(({ key }) => key))
  return [
    ...one.faults.map((fault) => `on one server: ${fault}`),
    ...cells.faults.map((fault) => `on cells: ${fault}`),
    ...Routes.problems(one.routes, one.steps),
    ...Routes.omissions(one.document, one.steps),
    ...one.steps.filter(({ key }) => !played.has(key)).map(({ place, route }) =>
      `${place} ${route}: not sent to cells`
    ),
    ...found.filter(({ excuse }) => excuse === undefined).map(({ cells, one, path, step }) =>
      `${step.place} ${step.by}${
        step.isAtOnce ? ", at once" : ""
      }: ${step.route} (${step.parameters.join()}): ${path} is ${shown(cells)} on cells, ` +
      `and ${shown(one)} on one server`
    ),
    ...Exceptions.problems(new Set(found.map(({ excuse }) => excuse)))
  ]
}).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Warn"))

const today = () => new Date().toISOString().slice(0, 10)

it.live("three cells answer a story that uses every route as one server does", () =>
  Effect.gen(function*() {
    const day = today()
    const first = yield* problems
    // Many answers count by the day.
    const found = first.length > 0 && today() !== day ? yield* problems : first
    if (found.length > 0) assert.fail([...new Set(found)].join("\n"))
  }), 1_500_000)
