/** Judges the encryption of a database, for `rookery secrets status` and `rookery doctor`. */
import * as Keyring from "@rookery/store/secrets/Keyring"
import * as Rotation from "@rookery/store/secrets/Rotation"
import { Effect } from "effect"
import { failure, type Finding, ok, warning } from "../doctor/Check.ts"
import * as Keys from "./Keys.ts"

/** What the settings alone say. */
export const ofSettings = ({ current }: Keyring.Keyring): Finding =>
  current === undefined
    ? warning(
      "no key, so the database and its backups show authenticator secrets and the server's keys in plain text",
      'set ENCRYPTION_KEY to the output of "openssl rand -base64 32", and keep a copy apart from the backups'
    )
    : ok(`the key is ${current.id}`)

export const ofDatabase = Effect.fnUntraced(function*(keyring: Keyring.Keyring) {
  const needed = yield* Rotation.neededKeys
  const missing = Keys.missingOf(keyring, needed)
  if (missing.length > 0) {
    const [problem, advice] = Keyring.describeMissing(keyring, missing).split(": ")
    return failure(`the database needs ${problem}`, `${advice}. ${Keys.ifLost(missing[0]!)}`)
  }
  const { current } = keyring
  if (current === undefined) return ofSettings(keyring)
  const waitsFor = yield* Keys.processesWithout(current.id)
  if (waitsFor.length > 0) {
    return warning(`not all processes have the key ${current.id}`, `restart these with it: ${waitsFor.join(", ")}`)
  }
  const left = (yield* Rotation.usage).filter(({ key }) => key !== current.id).reduce((sum, one) => sum + one.count, 0)
  if (left > 0 || needed.some((id) => id !== current.id)) {
    return warning(
      `the change to the key ${current.id} is not finished; secrets left: ${left}`,
      "keep all old keys, and let Rookery run: it converts them in the background"
    )
  }
  const old = [...keyring.all.keys()].filter((id) => id !== current.id)
  const unused = old.length === 0 ? "" : `; no longer needed, except for older backups: ${old.join(", ")}`
  return ok(`all secrets have the key ${current.id}${unused}`)
})
