/** Tells `rookery doctor` how its request arrived. Everybody else gets 404. */
import * as RoundTrip from "@rookery/domain/instance/RoundTrip"
import { Effect } from "effect"
import { statSync } from "node:fs"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { hopsOf, isAmong, unmapIpv4 } from "../../http/ClientAddress.ts"
import { notFound } from "../../http/Errors.ts"
import * as Output from "../../http/Output.ts"
import { documented, open, type Request, type Route, route, withFiles } from "../../http/Route.ts"
import type { Instance } from "../instance/Instance.ts"
import * as VideoSettings from "../video/VideoSettings.ts"
import * as WorkFolder from "../video/WorkFolder.ts"

export interface Needs extends Pick<Deps, "settings"> {
  readonly instance: Pick<Instance, "store">
}

const seenOf = ({ settings }: Needs, { address, files, headers, peer, spooled }: Request): RoundTrip.Seen => {
  const peerAddress = unmapIpv4(peer?.remoteAddress ?? "")
  const forwardedFor = headers["x-forwarded-for"]
  return {
    version: settings.version,
    publicUrl: settings.publicUrl,
    peer: {
      address: peerAddress,
      port: peer?.remotePort ?? 0,
      isTrusted: isAmong(settings.trustedProxies ?? [])(peerAddress)
    },
    client: address(),
    forwardedFor: forwardedFor === undefined ? [] : hopsOf(forwardedFor),
    forwardedProto: headers["x-forwarded-proto"]?.toString() ?? null,
    uploadBytesMax: Math.max(settings.limits.uploadBytesMax, settings.limits.videoBytesMax),
    uploadBytes: spooled ? statSync(spooled.path).size : files.get(RoundTrip.fileName)?.length ?? 0
  }
}

const guardOf = ({ instance }: Needs): NonNullable<Route["guard"]> => (headers) => {
  const key = headers[RoundTrip.keyHeader]
  return Effect.flatMap(
    typeof key === "string" ? instance.store.isDoctorKey(key) : Effect.succeed(false),
    (isValid) => isValid ? Effect.void : Effect.fail(notFound("Not found"))
  )
}

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const echo = route("POST", RoundTrip.path, open, (request) => Effect.sync(() => Answer.json(seenOf(deps, request))))
  const { uploadBytesMax, videoBytesMax } = deps.settings.limits
  // The file takes the way of the largest uploads.
  const spool = WorkFolder.spool(VideoSettings.of(deps.settings).folder, videoBytesMax, RoundTrip.fileName, () => true)
  return [
    documented(
      {
        ...withFiles([RoundTrip.fileName], echo),
        guard: guardOf(deps),
        ...(videoBytesMax > uploadBytesMax && { spool })
      },
      {
        summary: "Only for `rookery doctor`, which has a key from the database. Everybody else gets 404",
        answer: Output.json(Output.map(Output.Anything), "How the request arrived at the front")
      }
    )
  ]
}
