/** The default of `PUSH_TOKEN_SECRET` under `rookery start`: a file in the data folder, which backups leave out. */
import { Effect, Redacted } from "effect"
import { randomBytes } from "node:crypto"
import { existsSync } from "node:fs"
import { mkdir, readFile, rename, writeFile } from "node:fs/promises"
import { join } from "node:path"

export const fileIn = (dataDir: string): string => join(dataDir, "push-token-secret")

/** Makes the file if it is missing. Returns undefined if it can be neither read nor made. */
export const inFolder = (dataDir: string): Effect.Effect<Redacted.Redacted | undefined> =>
  Effect.tryPromise(async () => {
    const file = fileIn(dataDir)
    if (!existsSync(file)) {
      await mkdir(dataDir, { recursive: true })
      await writeFile(`${file}.new`, `${randomBytes(32).toString("base64url")}\n`, { mode: 0o600, flush: true })
      await rename(`${file}.new`, file)
    }
    return Redacted.make((await readFile(file, "utf8")).trim())
  }).pipe(
    Effect.catch(({ cause }) =>
      Effect.as(Effect.logWarning("the data folder cannot keep a secret: set PUSH_TOKEN_SECRET", cause), undefined)
    )
  )
