/** A surge of sign-ups that is spread over three cells, and a batch of the largest size. */
import { assert, it } from "@effect/vitest"
import { accountsMax } from "@rookery/domain/moderation/Batches"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Servers from "./everyRoute/Servers.ts"
import * as Stage from "./everyRoute/Stage.ts"
import * as Cast from "./everyRoute/story/Cast.ts"
import { setup } from "./everyRoute/story/SignUp.ts"
import * as Surroundings from "./everyRoute/Surroundings.ts"

const story = async (cast: Cast.Cast) => {
  const { actor, apply, mails, max, mona, olga, servers, settle } = cast
  await setup(cast)
  await olga("PATCH x/admin/settings", { spam_protection: true })
  // Eight people have signed up in the setup.
  for (let n = 0; n < 48; n++) {
    const one = actor(`wave${n}`, n)
    await apply(one, n % 3)
    if (n < 12) await one("POST v1/statuses", { status: "@max Buy", visibility: "direct" })
  }
  assert.lengthOf(await max("GET v1/conversations"), 5)
  for (const person of [olga, mona, max]) {
    assert.nestedInclude(await person("GET x/admin/overview"), { applications: 6, "sign_up_hold.active": true })
  }
  const toStaff = mails.filter(({ text }) => text.includes("approval")).map(({ to }) => to)
  assert.sameMembers(toStaff, ["olga", "mona", "max"].map(Cast.emailOf))

  const held = await max("GET x/admin/accounts/selection?status=pending")
  await max("POST x/admin/batches", { action: "reject", account_ids: held.account_ids })
  const { account_ids: wave } = await mona("GET x/admin/accounts/selection?name=wave")
  const longest = Array.from({ length: accountsMax }, (_, n) => wave[n] ?? 9n * 10n ** 18n + BigInt(n))
  const { id } = await mona("POST x/admin/batches", { action: "suspend", account_ids: longest.join() })
  const disabled = async () => {
    await settle()
    const rows = SqlClient.SqlClient.use((sql) => sql`SELECT FROM accounts WHERE disabled_at IS NOT NULL AND NOT gone`)
    return (await servers.inAll(rows)).map(({ length }) => length)
  }
  assert.deepStrictEqual(await disabled(), [42, 42, 42])
  await olga(`POST x/admin/batches/${id}/undo`)
  assert.deepStrictEqual(await disabled(), [0, 0, 0])
  await mona("POST x/admin/batches", { action: "vouch", account_ids: wave })
  assert.lengthOf(await max("GET v1/conversations"), 12)
  assert.isEmpty(mails.filter(({ to }) => to.startsWith("wave")))
}

it.live(
  "cells count a surge together, mail each of the staff once, and share a batch",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const around = yield* Surroundings.start
      const servers = yield* Servers.start(3)
      const stage = Stage.make(servers, { routeOf: () => undefined, wantsAgain: () => false })
      yield* Effect.promise(() => story(Cast.make(stage, servers, around)))
      assert.deepStrictEqual(stage.faults, [])
    })),
  400_000
)
