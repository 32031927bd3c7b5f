/** Encrypts backups in the format of age (age-encryption.org/v1), which the program `age` reads too. */
import * as Paths from "@rookery/config/Paths"
import * as TextFile from "@rookery/config/TextFile"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Decrypter, Encrypter, generateX25519Identity, identityToRecipient } from "age-encryption"
import { Effect, Stream } from "effect"
import { writeFile } from "node:fs/promises"
import { AdminError } from "../admin/AdminError.ts"
import { isEncrypted, type Source, startOf } from "./Source.ts"

const refuse = (message: string) => new AdminError({ message })

/** Writes a private key as `age-keygen` does, into a new file. Returns the public key. */
export const writeNewKey = (file: string): Effect.Effect<string, AdminError> =>
  Effect.tryPromise({
    try: async () => {
      const identity = await generateX25519Identity()
      const publicKey = await identityToRecipient(identity)
      await writeFile(file, `# public key: ${publicKey}\n${identity}\n`, { flag: "wx", mode: 0o600, flush: true })
      return publicKey
    },
    catch: (cause) => refuse(`${file} cannot be written: ${Paths.failureOf(file, cause)}`)
  })

export type Encrypt = <E, R>(plain: Stream.Stream<Uint8Array, E, R>) => Stream.Stream<Uint8Array, E | AdminError, R>

/** Returns a function that encrypts a stream, unless `publicKeys` is empty. Any of their private keys decrypts it. */
export const encrypterOf = Effect.fnUntraced(function*(publicKeys: ReadonlyArray<string>) {
  const unchanged: Encrypt = (plain) => plain
  if (publicKeys.length === 0) return unchanged
  const encrypter = new Encrypter()
  for (const key of publicKeys) {
    yield* Effect.try({
      try: () => encrypter.addRecipient(key),
      catch: () => refuse(`BACKUP_PUBLIC_KEY: ${key} has a typing error`)
    })
  }
  const onError = (cause: unknown) => refuse(`the backup cannot be encrypted: ${reasonOf(cause)}`)
  const attempt = <A>(run: () => Promise<A>) => Effect.tryPromise({ try: run, catch: onError })
  return <E, R>(plain: Stream.Stream<Uint8Array, E, R>): Stream.Stream<Uint8Array, E | AdminError, R> =>
    Stream.unwrap(Effect.gen(function*() {
      const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>()
      const writer = writable.getWriter()
      const encrypted = yield* attempt(() => encrypter.encrypt(readable))
      const feeding = plain.pipe(
        Stream.tap((bytes) => attempt(() => writer.write(bytes))),
        Stream.onEnd(attempt(() => writer.close())),
        Stream.drain
      )
      return Stream.merge(Stream.fromReadableStream({ evaluate: () => encrypted, onError }), feeding)
    }))
})

const KEY_START = "AGE-SECRET-KEY-"

class NoMatchingKey extends Error {}

/** Reads the private keys. Errors never quote the file's content. */
const readKeys = Effect.fnUntraced(function*(file: string) {
  const text = yield* Effect.mapError(TextFile.read(file), (reason) => refuse(`${file} cannot be read: ${reason}`))
  const keys = text.toUpperCase().split(/[\s"']/).filter((word) => word.startsWith(KEY_START))
  if (keys.length === 0) return yield* refuse(`${file} has no private key: one begins with ${KEY_START}`)
  const decrypter = new Decrypter()
  yield* Effect.try({
    try: () => keys.forEach((key) => decrypter.addIdentity(key)),
    catch: () => refuse(`a private key in ${file} has a typing error`)
  })
  // The library has no error class for a wrong key. This last identity is tried only if no real key has matched.
  decrypter.addIdentity({ unwrapFileKey: () => Promise.reject(new NoMatchingKey()) })
  return decrypter
})

/** Returns a function that decrypts a backup with the private keys in `file`. Plain backups pass unchanged. */
export const decrypterOf = Effect.fnUntraced(function*(file: string) {
  const decrypter = yield* readKeys(file)
  const decrypt = ({ beside, name, open }: Source): Source => ({
    name,
    // Pooled files are recognized by name: a member's attachment may begin with the header of age too.
    ...beside && { beside: (path: string) => path.endsWith(".age") ? decrypt(beside(path)) : beside(path) },
    open: async function*(onProgress) {
      const { all, start } = await startOf(open(onProgress))
      if (!isEncrypted(start)) return yield* all
      const input = ReadableStream.from(all)
      yield* await decrypter.decrypt(input).catch(async (cause: unknown) => {
        await all.return()
        throw cause instanceof NoMatchingKey
          ? refuse(`${name} is encrypted for another key than those in ${file}`)
          : cause
      })
    }
  })
  return decrypt
})
