import { assert, describe, it } from "@effect/vitest"
import { BusError } from "@rookery/bus/Bus"
import { failureText } from "@rookery/cluster/programs/FailureText"
import { CannotListen } from "@rookery/cluster/programs/ListenError"
import { ListenError } from "@rookery/front/http/Server"
import { Cause } from "effect"
import { SocketServer } from "effect/socket"
import { Migrator } from "effect/sql"

const taken = Object.assign(new Error("listen EADDRINUSE: address already in use 127.0.0.1:4431"), {
  code: "EADDRINUSE"
})
const settings = { host: "HOST", port: "PORT" }

describe("the error text of a failed program", () => {
  const cases: ReadonlyArray<readonly [name: string, error: unknown, text: RegExp]> = [
    [
      "a library's error of one word",
      new SocketServer.SocketServerError({ reason: new SocketServer.SocketServerOpenError({ cause: taken }) }),
      /^Open: listen EADDRINUSE/
    ],
    [
      "an error without a message",
      new ListenError({ host: "127.0.0.1", port: 1, cause: taken }),
      /^ListenError: listen EADDRINUSE/
    ],
    ["another", new BusError({ cause: new Error("CONNECTION_REFUSED") }), /CONNECTION_REFUSED$/],
    [
      "a migration",
      new Migrator.MigrationError({
        kind: "Failed",
        message: 'Migration "x" failed',
        cause: new Error("permission denied")
      }),
      /^Migration "x" failed: permission denied$/
    ],
    ["an empty error", new Error(""), /^Error$/],
    ["a word", "no", /no/],
    ["nothing", undefined, /./]
  ]
  for (const [name, error, text] of cases) {
    it(`says why: ${name}`, () => assert.match(failureText(Cause.fail(error)), text))
  }

  it("says what to do when a program cannot listen on its address", () => {
    const text = (code: string, port = 8080) =>
      failureText(
        Cause.fail(
          new CannotListen({ host: "127.0.0.1", port, settings, error: Object.assign(new Error("no"), { code }) })
        )
      )
    assert.strictEqual(
      text("EADDRINUSE"),
      "127.0.0.1:8080 is taken by another program (HOST, PORT): stop that one, or choose another port, such as PORT=8081"
    )
    assert.match(
      text("EACCES", 80),
      /this user may not listen on 127\.0\.0\.1:80 .*: choose a port from 1024 on, such as PORT=8080$/
    )
    assert.match(text("EADDRNOTAVAIL"), /127\.0\.0\.1 is not an address of this machine .*: correct HOST$/)
    assert.match(text("EWHATEVER"), /cannot listen on 127\.0\.0\.1:8080 .*: no$/)
  })
})
