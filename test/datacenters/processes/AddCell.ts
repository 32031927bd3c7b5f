/** Adds a cell to the running site, and signs people up until it is as full as the others. */
import { Effect } from "effect"
import { violated } from "../../oracle/Scenario.ts"
import * as People from "../People.ts"
import type { Fixture } from "./Fixture.ts"
import { ask } from "./Http.ts"
import { cellOf } from "./Scenario.ts"

/** Does the part of `addCell` that restarts NATS servers, and waits until their links are back. */
export const linkCell = Effect.fnUntraced(function*(fixture: Fixture) {
  yield* fixture.site!.link(fixture.members)
  for (const name of fixture.names) {
    for (const { opsUrl } of fixture.datacenter(name).cluster()!.members()) {
      const metrics = Effect.promise(async () => await (await fetch(`${opsUrl}/metrics`)).text())
      yield* People.until(`the links of ${name} are up`, metrics, (text) => !/^rookery_link_up\S* 0/m.test(text))
    }
  }
})

export const addCell = Effect.fnUntraced(function*(fixture: Fixture) {
  const { name } = yield* fixture.site!.add(fixture.members)
  fixture.names.push(name)
  const { url } = fixture.site!
  const program = yield* People.program(url)
  for (let n = 0;; n++) {
    const { token } = yield* People.createAccount(url, `new_in_${name}_${n}`, program)
    if (cellOf(fixture, token) !== name) {
      return n > 0 ? undefined : yield* violated("the emptiest cell gets the next account", { name })
    }
    for (const via of fixture.names) {
      const { status } = yield* ask(fixture, via, { path: "/api/v1/accounts/verify_credentials", token })
      if (status !== 200) yield* violated("every front finds the accounts of a new cell", { via, status })
    }
  }
})
