/**
 * Reports the plan of every statement that a server runs, also of those in functions and triggers. `auto_explain` sends
 * them as notices. The driver drops those, so a relay on loopback reads them.
 */
import { PgProtocol } from "@effect/sql-pg"
import { Effect } from "effect"
import { once } from "node:events"
import { type AddressInfo, connect, createServer } from "node:net"

const settings = [
  "session_preload_libraries=auto_explain",
  "auto_explain.log_min_duration=0",
  "auto_explain.log_level=notice",
  "auto_explain.log_analyze=on",
  "auto_explain.log_buffers=on",
  "auto_explain.log_timing=off",
  "auto_explain.log_parameter_max_length=0"
]

/**
 * Returns the URL for the server, which must close its connections before the scope ends. Without `hasNested`, statements
 * in functions and triggers are not reported, which is much faster.
 */
export const open = Effect.fnUntraced(
  function*(databaseUrl: string, onNotice: (text: string, isNested: boolean) => void, hasNested: boolean = true) {
    const url = new URL(databaseUrl)
    const target = { host: url.hostname, port: Number(url.port), noDelay: true }
    const relay = createServer({ noDelay: true }, (client) => {
      const [postgres, parser] = [connect(target), PgProtocol.makeParser()]
      for (const [from, to] of [[client, postgres], [postgres, client]] as const) {
        from.on("error", () => to.destroy()).pipe(to)
      }
      postgres.on("data", (chunk: Buffer) =>
        parser.pushEach(chunk, (message) => {
          if (message._tag === "NoticeResponse") {
            onNotice(message.fields.message ?? "", message.fields.where !== undefined)
          }
        }))
    })
    yield* Effect.acquireRelease(
      Effect.promise(() => once(relay.listen(0, "127.0.0.1"), "listening")),
      () => Effect.sync(() => relay.close())
    )
    url.port = String((relay.address() as AddressInfo).port)
    const all = [...settings, `auto_explain.log_nested_statements=${hasNested}`]
    url.search = `sslmode=disable&options=${encodeURIComponent(all.map((one) => `-c ${one}`).join(" "))}`
    return url.href
  }
)
