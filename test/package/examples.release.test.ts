/** The example, the client library and the demo of the installed npm package. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { ask } from "../cluster/One.ts"
import { followTheClientsPage, followThePageOnTesting } from "./ClientGuide.ts"
import { followTheGuide } from "./Guide.ts"
import { INSTALL_MS, RUNNING, USE_MS, useFolder, useTarball } from "./Installation.ts"

const top = useFolder()

describe("the tarball", () => {
  const { folder, home, serve } = useTarball(top)

  it.live("has an example that works as its guide says", () => followTheGuide(folder), INSTALL_MS)

  it.live("has a client library that works as its page says", () => followTheClientsPage(folder), INSTALL_MS)

  it.live("starts a server for an app's test", () => followThePageOnTesting(folder), INSTALL_MS)

  it.live("runs the demo", () =>
    Effect.scoped(Effect.gen(function*() {
      const { url } = yield* serve(["demo"], RUNNING, { TMPDIR: home })
      assert.isNotEmpty((yield* ask(`${url}/api/v1/timelines/public`, "")).body)
    })), USE_MS)
})
