/** Plays the story that uses every route, so that a new way to make a post, picture or secret is checked too. */
import { assert, it } from "@effect/vitest"
import { Effect, References } from "effect"
import * as Routes from "../datacenters/everyRoute/Routes.ts"
import * as Servers from "../datacenters/everyRoute/Servers.ts"
import * as Stage from "../datacenters/everyRoute/Stage.ts"
import * as Cast from "../datacenters/everyRoute/story/Cast.ts"
import { chapters } from "../datacenters/everyRoute/story/Chapters.ts"
import * as Surroundings from "../datacenters/everyRoute/Surroundings.ts"
import * as Written from "./Written.ts"

const accountMachines = Array.from({ length: 64 }, (_, i) => 16 + i)

/** Shows that the check has seen something of each kind. A number is the purpose of a picture. */
const expected = [
  ...["archive", "email", "password", "sign-up"].map((purpose) => `account_keys ${purpose}`),
  ..."accounts,media 0,media 1,media 2,posts,posts repost".split(","),
  ..."oauth_codes,oauth_logins,oauth_tokens,pending_logins provider,pending_logins second factor".split(",")
]

it.live("all that the routes make for an account has the account's machine number", () =>
  Effect.gen(function*() {
    const [around, secrets] = [yield* Surroundings.start, yield* Written.watchSecrets]
    const servers = yield* Servers.start(1, { accountMachines })
    yield* Effect.promise(async () => {
      await servers.inAll(Written.watchRows)
      const routes = Routes.namesIn(await (await fetch(`${servers.cell(0).url}/api/x/openapi.json`)).json())
      const stage = Stage.make(servers, { routeOf: Routes.makeFinder(routes), wantsAgain: () => false })
      const cast = Cast.make(stage, servers, around)
      for (const [name, chapter] of Object.entries(chapters)) await stage.play(name, () => chapter(cast))
      assert.deepStrictEqual([...stage.faults, ...Routes.problems(routes, stage.steps)], [])

      const [{ kinds, wrong }] = await servers.inAll(Written.check(accountMachines, secrets))
      assert.includeMembers(kinds, expected)
      assert.deepStrictEqual(wrong, [])
    })
  }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Warn")), 600_000)
