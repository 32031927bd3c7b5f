/** The flag of the commands that migrate or replace a database (upgrade/SafetyCopy.ts). */
import { Flag } from "effect/cli"

export const allowNoSafetyCopy = Flag.Boolean("allow-no-safety-copy").pipe(
  Flag.withDefault(false),
  Flag.withDescription("go on if the database cannot be saved before it is migrated or replaced")
)
