/**
 * Makes sure that only one program uses DATA_DIR at a time. The CLI finds the database through this folder, and two
 * programs would give two answers.
 */
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { Effect, type Scope } from "effect"
import { AdminError } from "../admin/AdminError.ts"
import { chownAdvice } from "../servers/Ownership.ts"
import { lockFolder } from "../servers/PostgresFolder.ts"

const adviceOn = (folder: string, cause: unknown): string => {
  const code = cause instanceof Error && "code" in cause ? cause.code : undefined
  if (code === "EACCES") return `: ${chownAdvice(folder)}`
  if (code === "ENOSPC") return ": free some space, or name a folder on another disk"
  if (code === "EROFS") return ': name a folder that can be written. Under systemd, "rookery install" allows this one'
  return code === undefined ? "" : ": name a folder that this user may write to"
}

/**
 * Locks the folder until the scope ends, and creates it if it is missing. Fails while another running program holds it.
 */
export const lock = (folder: string): Effect.Effect<void, AdminError, Scope.Scope> =>
  Effect.asVoid(Effect.acquireRelease(
    Effect.tryPromise({
      try: () => makeFolder(folder).then(() => lockFolder(folder)),
      catch: (cause) =>
        new AdminError({
          message: `DATA_DIR: ${cause instanceof Error ? cause.message : String(cause)}${adviceOn(folder, cause)}`
        })
    }),
    (release) => Effect.promise(release)
  ))
