/**
 * Plays one story on one server and on three cells, and compares all answers (I21). The story must use every route and
 * query parameter of the OpenAPI document, and every type of notification. Its chapters are in story/.
 */
import { it } from "@effect/vitest"
import { Effect } from "effect"
import * as Written from "../../ids/Written.ts"
import * as Exceptions from "./Exceptions.ts"
import { play, requireNoProblems } from "./Play.ts"
import * as Routes from "./Routes.ts"
import * as Servers from "./Servers.ts"
import * as Surroundings from "./Surroundings.ts"

const accountMachines = Array.from({ length: 64 }, (_, i) => 16 + i)

/** What must have its account's machine number (decision 217). A number is the purpose of a picture. */
const writtenKinds = [
  ...["archive", "email", "password", "sign-up"].map((purpose) => `account_keys ${purpose}`),
  ..."accounts,media 0,media 1,media 2,posts,posts repost".split(","),
  ..."oauth_codes,oauth_logins,oauth_tokens,pending_logins provider,pending_logins second factor".split(",")
]

const onOneServer = Effect.fnUntraced(function*(around: Surroundings.Surroundings) {
  const [servers, secrets] = [yield* Servers.start(1, { accountMachines }), yield* Written.watchSecrets]
  return yield* Effect.promise(async () => {
    await servers.inAll(Written.watchRows)
    const played = await play(servers, around)
    const [{ kinds, wrong }] = await servers.inAll(Written.check(accountMachines, secrets))
    played.problems.push(
      ...wrong.map((kind) => `a row of "${kind}" lacks its account's machine number`),
      ...writtenKinds.filter((kind) => !kinds.includes(kind)).map((kind) => `the story makes no row of "${kind}"`)
    )
    return played
  })
}, Effect.scoped)

it.live(
  "three cells answer a story that uses every route as one server does",
  () =>
    requireNoProblems(Effect.gen(function*() {
      const around = yield* Surroundings.start
      const one = yield* onOneServer(around)
      const servers = yield* Servers.start(3)
      const cells = yield* Effect.promise(() => play(servers, around, { expected: one }))
      return [
        ...one.problems,
        ...Routes.problems(one.routes, one.steps),
        ...Routes.omissions(one.document, one.steps),
        ...cells.problems,
        ...Exceptions.problems(cells.excuses)
      ]
    })),
  1_500_000
)
