import { assert, inject, it } from "@effect/vitest"
import * as CountCheck from "@rookery/testkit/CountCheck"
import * as HeavyData from "@rookery/testkit/heavy/HeavyData"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { connect } from "../bench/clients/Query.ts"
import * as Guard from "./Guard.ts"
import * as Meter from "./Meter.ts"

it.live("no route grows with its viewer, beyond what it returns", () =>
  Effect.gen(function*() {
    const url = yield* TestCluster.database(inject("postgresUrl"))
    const names = yield* HeavyData.load(url, Date.now())
    assert.deepEqual(yield* Effect.provideServiceEffect(CountCheck.differences, SqlClient.SqlClient, connect(url)), [])

    const meter = yield* Meter.start(url)
    const { problems, table } = yield* Effect.promise(() => Guard.play(meter, names))
    console.log(table)
    if (problems.length > 0) {
      assert.fail(`See "The heavy viewer" in docs/development/testing.md.\n\n${problems.join("\n")}`)
    }
  }), 1_200_000)
