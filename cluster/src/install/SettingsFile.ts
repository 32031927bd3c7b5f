/** The file with the server's settings. It is the operator's: `rookery install` only adds lines, and each only once. */
import { randomBytes } from "node:crypto"
import { existsSync } from "node:fs"
import { appendFile, chmod, stat } from "node:fs/promises"
import { resolve } from "node:path"
import { domainToASCII } from "node:url"
import { AdminError } from "../admin/AdminError.ts"
import { embeddedFolder } from "../admin/Database.ts"
import * as EnvironmentFile from "./EnvironmentFile.ts"
import * as Ledger from "./Ledger.ts"
import * as Machine from "./Machine.ts"

export const PATH = "/etc/rookery/rookery.env"
export const BACKUPS = "/var/backups/rookery"
export const USER = "rookery"
/** The working folder of the services and commands, and their DATA_DIR unless the file has one. */
export const HOME = "/var/lib/rookery"

export type Settings = EnvironmentFile.Settings

export const dataDirOf = (settings: Settings): string => resolve(HOME, settings["DATA_DIR"] || ".")

/** Refuses what systemd would ignore. */
const parse = (text: string): Settings => {
  if (["\uFEFF", "\uFFFD", "\0"].some((sign) => text.includes(sign)) || /\r[^\n]/.test(text)) {
    throw new AdminError({ message: `${PATH} must be UTF-8 without a byte order mark, with line feeds: save it so` })
  }
  const found = EnvironmentFile.parse(text)
  const exported = Object.keys(found).find((name) => name.startsWith("export "))
  if (exported === undefined) return found
  throw new AdminError({ message: `${PATH} has "${exported}", which systemd ignores: remove "export"` })
}

/** Accepts a pasted address too. The result is safe to write into a Caddyfile. */
const domainOf = (given: string, origin: string): string => {
  const name = given.trim().replace(/^https:\/\//i, "").replace(/\.?\/?$/, "")
  // The conversion would drop whatever follows one of these.
  const domain = /[\s/\\?#]/.test(name) ? "" : domainToASCII(name)
  const labels = domain.split(".")
  const isLabel = (label: string) => /^[a-z\d-]{1,63}$/.test(label) && !label.startsWith("-") && !label.endsWith("-")
  if (domain.length <= 253 && labels.every(isLabel) && /^[a-z]/.test(labels.at(-1)!)) return domain
  throw new AdminError({
    message: `${origin} must name a domain for HTTPS, such as social.example, without a port or a path: ${
      JSON.stringify(given)
    } does not`
  })
}

const chooseDomain = (given: string | undefined, publicUrl: string | undefined): string => {
  const wanted = given === undefined ? undefined : domainOf(given, "--domain")
  const present = publicUrl ? domainOf(publicUrl, `PUBLIC_URL in ${PATH}`) : undefined
  if (wanted !== undefined && present !== undefined && wanted !== present) {
    throw new AdminError({ message: `this server is ${present}. To move it, change PUBLIC_URL in ${PATH} first` })
  }
  const domain = wanted ?? present
  if (domain === undefined) {
    throw new AdminError({
      message:
        `name the server's domain: --domain social.example. To recover a server, first put your copy of its settings at ${PATH}`
    })
  }
  return domain
}

const defaultsFor = async (
  machine: Machine.Machine,
  domain: string,
  found: Settings,
  mayBeNew: boolean
): Promise<Settings> => {
  const hasKey = Object.keys(found).some((name) => name.startsWith("ENCRYPTION_"))
  // Devices are subscribed with the secret that a server has made for itself.
  const hasPushSecret = await Machine.read(machine, `${dataDirOf(found)}/push-token-secret`)
    .then((secret) => secret !== undefined)
  // An existing server keeps the form of its backups, also if its settings or its data were brought to this machine.
  const isNew = mayBeNew && !("PUSH_TOKEN_SECRET" in found) &&
    !existsSync(Machine.locate(machine, embeddedFolder(dataDirOf(found))))
  return {
    PUBLIC_URL: `https://${domain}`,
    TRUSTED_PROXIES: "127.0.0.1",
    BACKUP_TO: BACKUPS,
    BACKUP_MEDIA_POOL: isNew ? "true" : undefined,
    ENCRYPTION_KEY: hasKey ? undefined : randomBytes(32).toString("base64"),
    PUSH_TOKEN_SECRET: hasPushSecret ? undefined : randomBytes(32).toString("hex")
  }
}

const heading =
  `# Rookery's settings: /opt/rookery/current/docs/operations/settings.md. "rookery install" applies changes.
# Keep a copy on another machine. Backups cannot be restored whole without ENCRYPTION_KEY.
`

/** Returns the settings that it has `found`, the `settings` as they will be, and the `names` for the ledger. */
export const plan = async (
  machine: Machine.Machine,
  ledger: Ledger.Ledger,
  givenDomain: string | undefined,
  mayBeNew: boolean
) => {
  const text = await Machine.read(machine, PATH)
  if (text === undefined && ledger.settings.length > 0) {
    throw new AdminError({
      message:
        `${PATH} is missing, and had the encryption key: put your copy back. For a new key, delete ${Ledger.PATH}`
    })
  }
  const found = parse(text ?? "")
  const domain = chooseDomain(givenDomain, found["PUBLIC_URL"])
  const defaults = await defaultsFor(machine, domain, found, mayBeNew)
  const added = Object.entries(defaults).filter(([name, value]) =>
    value !== undefined && (name === "PUBLIC_URL" ? !found[name] : !(name in found) && !ledger.settings.includes(name))
  )
  const lines = added.map(([name, value]) => `${name}=${value}\n`).join("")
  const apply = async () => {
    if (text === undefined) return Machine.write(machine, PATH, heading + lines, 0o600)
    await chmod(Machine.locate(machine, PATH), 0o600)
    await appendFile(Machine.locate(machine, PATH), text.endsWith("\n") ? lines : `\n${lines}`, { flush: true })
  }
  // A copy that was brought to this machine may be open to all.
  const isOpen = text !== undefined && ((await stat(Machine.locate(machine, PATH))).mode & 0o004) !== 0
  const steps: ReadonlyArray<Machine.Step> = added.length > 0
    ? [{ text: `add ${added.map(([name]) => name).join(", ")} to ${PATH}`, apply }]
    : isOpen && ledger.settings.length === 0
    ? [{ text: `close ${PATH} to other users`, apply: () => chmod(Machine.locate(machine, PATH), 0o600) }]
    : []
  const settings: Settings = { ...found, ...Object.fromEntries(added) }
  return { domain, found, settings, names: Object.keys(defaults), steps }
}
