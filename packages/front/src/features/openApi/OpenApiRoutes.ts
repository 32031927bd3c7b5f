/** Serves the OpenAPI document and the reference. Both are made for their first request, not at the start. */
import { Effect } from "effect"
import { createHash } from "node:crypto"
import { constants, gzipSync } from "node:zlib"
import * as Answer from "../../http/Answer.ts"
import * as Compression from "../../http/Compression.ts"
import * as EdgeCaching from "../../http/EdgeCaching.ts"
import * as Output from "../../http/Output.ts"
import { documented, type Handler, open, type Operation, type Route, route } from "../../http/Route.ts"
import type { FrontSettings } from "../../Settings.ts"
import * as Document from "./Document.ts"
import * as ReferencePage from "./ReferencePage.ts"

/** These answers are large and open to all, so a request must cost no more than sending the stored bytes. */
const stored = <A extends Answer.Answer>(settings: FrontSettings, render: () => A) => {
  const make = () => {
    const { body, headers = [], ...rest }: Answer.Answer = render()
    const tag = `"${createHash("sha1").update(body).digest("base64url")}"`
    const shared = { ...rest, cache: "no-cache", headers: [...headers, "etag", `W/${tag}`, "vary", "Accept-Encoding"] }
    return {
      title: settings.title,
      tag,
      unchanged: { ...shared, status: 304, body: "" },
      plain: { ...shared, body: Buffer.from(body) },
      gzipped: {
        ...shared,
        body: gzipSync(body, { level: constants.Z_BEST_SPEED }),
        headers: [...shared.headers, "content-encoding", "gzip"]
      }
    }
  }
  let made: ReturnType<typeof make> | undefined
  const handle: Handler = (request) =>
    Effect.sync(() => {
      if (made?.title !== settings.title) made = make()
      if (EdgeCaching.has(request, made.tag)) return made.unchanged
      return Compression.acceptsGzip(request) ? made.gzipped : made.plain
    })
  // Each of the three answers stands for the rendered one.
  return handle as Handler<A>
}

/** `others` returns all that the front serves besides these routes. */
export const routes = (settings: FrontSettings, others: () => ReadonlyArray<Operation>): ReadonlyArray<Route> => {
  const describe = () => Document.of(settings, [...own, ...others()])
  const own: ReadonlyArray<Route> = [
    documented(route("GET", "/api/x", open, stored(settings, () => ReferencePage.of(settings.title, describe()))), {
      summary: "The reference of the API, for people",
      answer: [Output.file("text/html", "A page"), Output.notModified]
    }),
    documented(route("GET", Document.path, open, stored(settings, () => Answer.json(describe()))), {
      summary: "The description of the API, for programs",
      answer: [Output.json(Output.map(Output.Anything), "An OpenAPI 3.1 document"), Output.notModified]
    })
  ]
  return own
}
