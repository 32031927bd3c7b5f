/** The configuration files in a site's manifest have passwords, so they are encrypted like the cells' backups. */
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect, Schema, Stream } from "effect"
import { Readable } from "node:stream"
import { buffer } from "node:stream/consumers"
import { AdminError } from "../../admin/AdminError.ts"
import * as Age from "../Age.ts"
import type { Opener } from "../scheduled/Find.ts"
import * as Manifest from "./Manifest.ts"

type Fields = Pick<Manifest.Manifest, "encryptedFiles" | "files">

const decode = Schema.decodeSync(Schema.fromJsonString(Manifest.Files))

export const fieldsOf = Effect.fnUntraced(function*(files: Fields["files"], publicKeys: ReadonlyArray<string>) {
  if (publicKeys.length === 0) return { files }
  const encrypt = yield* Age.encrypterOf(publicKeys)
  const chunks = yield* Stream.runCollect(encrypt(Stream.succeed(Buffer.from(JSON.stringify(files)))))
  return { files: [], encryptedFiles: Buffer.concat(chunks).toString("base64") }
})

export const read = (
  name: string,
  { encryptedFiles, files }: Fields,
  decrypt: Opener
): Effect.Effect<Fields["files"], AdminError> => {
  if (encryptedFiles === undefined) return Effect.succeed(files)
  const source = decrypt({ name, open: () => Readable.from([Buffer.from(encryptedFiles, "base64")]) })
  return Effect.tryPromise({
    try: async () => decode((await buffer(source.open(() => {}))).toString()),
    catch: (cause) => new AdminError({ message: `${name} cannot be decrypted: ${reasonOf(cause)}` })
  })
}
