/** The keys that encrypt secrets in the database. */
import { Effect, Redacted } from "effect"
import { path, type Setting } from "./Setting.ts"
import * as TextFile from "./TextFile.ts"

const keysMax = 16
const oneKey = "32 to 512 random ASCII characters without spaces and commas, as from `openssl rand -base64 32`"

/** The test for repeats only catches placeholders such as xxx…. */
const keyOf = (text: string): Redacted.Redacted | undefined =>
  /^[!-+\--~]{32,512}$/.test(text) && new Set(text).size >= 8 ? Redacted.make(text) : undefined

const keysOf = (text: string): ReadonlyArray<Redacted.Redacted> | undefined => {
  const keys = text.split(/[\s,]/).filter((item) => item !== "").map(keyOf)
  return keys.length <= keysMax && keys.every((key) => key !== undefined) ? keys : undefined
}

const encryptionKey: Setting<Redacted.Redacted | undefined> = {
  name: "ENCRYPTION_KEY",
  doc: "Encrypts the secrets in the database and in backups. The same for all processes of a datacenter",
  isSecret: true,
  fallback: undefined,
  allowed: oneKey,
  read: keyOf,
  show: () => ""
}

const encryptionOldKeys: Setting<ReadonlyArray<Redacted.Redacted>> = {
  name: "ENCRYPTION_OLD_KEYS",
  doc: "Earlier values of ENCRYPTION_KEY, for secrets and backups that still have them",
  isSecret: true,
  fallback: [],
  allowed: `up to ${keysMax} such keys, separated by commas`,
  read: keysOf,
  show: () => ""
}

const encryptionKeyFile = path("ENCRYPTION_KEY_FILE", {
  doc: "A file with ENCRYPTION_KEY in its first line, instead of that setting. Further lines are old keys",
  fallback: "",
  allowed: "the path of a file",
  pattern: /^[^\n]*$/,
  lengthMax: 4_096
})

export const encryption = { encryptionKey, encryptionKeyFile, encryptionOldKeys }

export interface Keys {
  readonly encryptionKey: Redacted.Redacted | undefined
  readonly encryptionOldKeys: ReadonlyArray<Redacted.Redacted>
}

/** Adds the keys of the file. Fails with the reason, which never has a key. */
export const withFile = Effect.fnUntraced(function*(given: Keys, file: string): Effect.fn.Return<Keys, string> {
  if (file === "") return given
  if (given.encryptionKey !== undefined) return yield* Effect.fail("ENCRYPTION_KEY is set too; set only one of them")
  const [first, ...old] = keysOf(yield* TextFile.read(file)) ?? []
  if (first === undefined) return yield* Effect.fail(`each of its 1 to ${keysMax} lines must have ${oneKey}`)
  return { encryptionKey: first, encryptionOldKeys: [...old, ...given.encryptionOldKeys] }
})
