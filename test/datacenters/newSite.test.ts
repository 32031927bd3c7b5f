import { assert, inject, it } from "@effect/vitest"
import { readKnown } from "@rookery/cluster/admin/datacenters/AddDatacenters"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Program from "../cluster/Program.ts"

const addresses = [
  "--nats=nats://{name}.example",
  "--leaf=nats-leaf://{name}.example",
  "--fronts=http://{name}.example"
]

it.live("datacenters add names the used database that it finds, and ignores it for a new site", () =>
  Effect.gen(function*() {
    const DATABASE_URL = yield* TestCluster.database(inject("postgresUrl"))
    yield* SqlClient.SqlClient.use((sql) => sql`INSERT INTO machine_leases (machine, high_water) VALUES (20, 2)`).pipe(
      Effect.provide(TestCluster.stores(DATABASE_URL, "test"))
    )
    const add = Effect.fnUntraced(function*(folder, ...args) {
      const ended = yield* Program.run("rookery", ["datacenters", "add", folder, ...args, ...addresses], {
        DATABASE_URL
      })
      const known = yield* readKnown(folder)
      const slots = known.map((one) => one.slots.reduce((sum, { first, last }) => sum + last - first + 1, 0))
      return { ...ended, slots, lastMachine: known[0]?.machines.last }
    })

    const grown = yield* add(yield* Program.folder, "a", "b", "c")
    assert.deepInclude(grown, { code: 0, slots: [1_024, 0, 0], lastMachine: 31 }, grown.output)
    const { host, pathname } = new URL(DATABASE_URL)
    assert.include(grown.output, `${host}${pathname}) has been used`)

    const folder = yield* Program.folder
    const founded = yield* add(folder, "a", "b", "c", "--new-site")
    assert.deepInclude(founded, { code: 0, slots: [341, 341, 342], lastMachine: 15 })
    assert.notMatch(founded.output, /DATABASE_URL|runs already/)

    const refused = yield* add(folder, "d", "--new-site")
    assert.deepInclude(refused, { code: 1, slots: founded.slots })
    assert.include(refused.output, "has a topology already")
  }))
