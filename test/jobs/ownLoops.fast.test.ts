import { assert, it } from "@effect/vitest"
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"

const root = join(import.meta.dirname, "../..")

it("no source repeats work by itself, unless it has a reason here", () => {
  const allowed = {
    "packages/observe/src/Jobs.ts": "runs the jobs",
    "packages/observe/src/ProcessMetrics.ts": "measures the event loop",
    "packages/entities/src/PauseGuard.ts": "measures the event loop",
    "packages/front/src/admission/Overload.ts": "measures the event loop",
    "packages/front/src/http/Server.ts": "only while the server closes",
    "packages/datacenters/src/http/WebSocketForwarding.ts": "a released function that has no scope",
    "packages/datacenters/src/gossip/RepairLoop.ts": "starts its jobs again when they change their runner",
    "packages/store/src/db/connections/PrimaryWatch.ts": "within a round",
    "packages/store/src/replicas/GuardedConnection.ts": "within a read",
    "cluster/src/admin/AdminInvalidations.ts": "within a round",
    "cluster/src/jobs/OnlineChanges.ts": "within a round",
    "cluster/src/servers/EmbeddedPostgres.ts": "only during the start",
    "packages/store/src/db/Blockers.ts": "only during the start",
    "cluster/src/demo/cells/Traffic.ts": "the demo's clients, which are outside of any server",
    "cluster/src/demo/cells/Viral.ts": "the same, within one command",
    "cluster/src/backup/restore/Scratch.ts": "watches the disk within one command",
    "packages/testkit/src/caches/Caches.ts": "within the audit of a test",
    "cluster/src/local/CellNats.ts": "keeps a child process, whose failure ends the program",
    "packages/front/src/features/mail/Delivery.ts": "within one delivery"
  }
  const loops = ["Effect.forever", "setInterval(", "registerSingleton(", "Effect.schedule(", "Effect.repeat(Schedule."]
  const found = globSync(["packages/*/src/**/*.ts", "cluster/src/**/*.ts"], { cwd: root, exclude: ["packages/web/**"] })
    .filter((path) => {
      const text = readFileSync(join(root, path), "utf8")
      return loops.some((loop) => text.includes(loop))
    })
  assert.sameMembers(found, Object.keys(allowed), "use @rookery/observe/Jobs")
})
