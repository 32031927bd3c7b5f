/** SeaweedFS, a real S3 server for tests. Debian does not have it, so it comes from conda-forge if `micromamba` is there. */
import { Effect } from "effect"
import { writeFile } from "node:fs/promises"
import { join } from "node:path"
import { findFreePort } from "../local/FreePort.ts"
import { findBinary } from "./Binaries.ts"
import * as CondaForge from "./CondaForge.ts"
import { answers, awaitReady } from "./Readiness.ts"
import { spawn } from "./ServerProcess.ts"

const seaweedfs = { name: "seaweedfs", version: "4.18" }
const installed = findBinary("weed")

export const isAvailable = installed !== undefined || CondaForge.isAvailable(seaweedfs)

const install = Effect.promise(async () => installed ?? join(await CondaForge.ensure(seaweedfs, console.log), "weed"))

/** Buckets are also under `NAME.` and this. */
export const domain = "s3.test"

/** Keys by name; the secret of each is "secret". */
const identities = Object.entries({ admin: ["Admin", "Read", "Write", "List"], unlisted: ["Read", "Write"] }).map((
  [name, actions]
) => ({ name, actions, credentials: [{ accessKey: name, secretKey: "secret" }] }))

/** Keeps its data in `cwd`. Returns the port of S3. */
export const start = Effect.fnUntraced(function*(cwd: string) {
  const file = yield* install
  yield* Effect.promise(() => writeFile(join(cwd, "s3.json"), JSON.stringify({ identities })))
  const port = yield* findFreePort
  const others = ["master", "volume", "filer"].flatMap((part) => [`${part}.port`, `${part}.port.grpc`])
  const ports = yield* Effect.forEach(
    [...others, "s3.port.grpc"],
    (name) => Effect.map(findFreePort, (free) => `-${name}=${free}`)
  )
  const args = [
    ["server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", ...ports, "-master.telemetry=false"],
    ["-master.peers=none", "-master.volumeSizeLimitMB=8", "-volume.max=30", "-volume.minFreeSpace=0"],
    ["-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock"],
    ["-s3", `-s3.port=${port}`, "-s3.port.iceberg=0", "-s3.config=s3.json", `-s3.domainName=${domain}`]
  ].flat()
  const server = yield* spawn({ name: "SeaweedFS", file, args, cwd, stop: [["SIGKILL", 5_000]] })
  yield* awaitReady(server, () => answers(port, "GET /status HTTP/1.0\r\n\r\n", " 200 "), 60_000)
  return port
})
