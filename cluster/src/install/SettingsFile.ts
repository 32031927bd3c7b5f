/** The file with the server's settings. It is the operator's: `rookery install` only adds lines, and each only once. */
import { randomBytes } from "node:crypto"
import { appendFile, chmod } from "node:fs/promises"
import { domainToASCII } from "node:url"
import { AdminError } from "../admin/AdminError.ts"
import * as Ledger from "./Ledger.ts"
import * as Machine from "./Machine.ts"

export const PATH = "/etc/rookery/rookery.env"
export const BACKUPS = "/var/backups/rookery"

export type Settings = Readonly<Record<string, string | undefined>>

const unquoted = (value: string): string =>
  value.length > 1 && `"'`.includes(value[0]!) && value.endsWith(value[0]!) ? value.slice(1, -1) : value

/** As systemd reads it. Unlike in Node's `parseEnv`, a # within a line starts no comment. */
const parse = (text: string): Settings => {
  if (["\uFEFF", "\uFFFD", "\0"].some((sign) => text.includes(sign)) || /\r[^\n]/.test(text)) {
    throw new AdminError({ message: `${PATH} must be UTF-8 without a byte order mark, with line feeds: save it so` })
  }
  const entries = text.split("\n").map((line) => line.trim())
    .filter((line) => line.includes("=") && !"#;".includes(line[0]!))
    .map((line) => [line.slice(0, line.indexOf("=")).trim(), unquoted(line.slice(line.indexOf("=") + 1).trim())])
  const exported = entries.find(([name]) => name!.startsWith("export "))
  if (exported === undefined) return Object.fromEntries(entries)
  throw new AdminError({ message: `${PATH} has "${exported[0]}", which systemd ignores: remove "export"` })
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
  if (domain === undefined) throw new AdminError({ message: "name the server's domain: --domain social.example" })
  return domain
}

const defaultsFor = async (machine: Machine.Machine, domain: string, found: Settings): Promise<Settings> => {
  const hasKey = Object.keys(found).some((name) => name.startsWith("ENCRYPTION_"))
  // Devices are subscribed with the secret that a server has made for itself.
  const hasPushSecret = await Machine.read(machine, "/var/lib/rookery/push-token-secret")
    .then((secret) => secret !== undefined)
  return {
    PUBLIC_URL: `https://${domain}`,
    TRUSTED_PROXIES: "127.0.0.1",
    BACKUP_TO: BACKUPS,
    ENCRYPTION_KEY: hasKey ? undefined : randomBytes(32).toString("base64"),
    PUSH_TOKEN_SECRET: hasPushSecret ? undefined : randomBytes(32).toString("hex")
  }
}

const heading =
  `# Rookery's settings: /opt/rookery/current/docs/operations/settings.md. "rookery install" applies changes.
# Keep a copy on another machine. Backups cannot be restored whole without ENCRYPTION_KEY.
`

/** Returns the settings as they will be, and the names for the ledger. */
export const plan = async (machine: Machine.Machine, ledger: Ledger.Ledger, givenDomain: string | undefined) => {
  const text = await Machine.read(machine, PATH)
  if (text === undefined && ledger.settings.length > 0) {
    throw new AdminError({
      message:
        `${PATH} is missing, and had the encryption key: put your copy back. For a new key, delete ${Ledger.PATH}`
    })
  }
  const found = parse(text ?? "")
  const domain = chooseDomain(givenDomain, found["PUBLIC_URL"])
  const defaults = await defaultsFor(machine, domain, found)
  const added = Object.entries(defaults).filter(([name, value]) =>
    value !== undefined && (name === "PUBLIC_URL" ? !found[name] : !(name in found) && !ledger.settings.includes(name))
  )
  const lines = added.map(([name, value]) => `${name}=${value}\n`).join("")
  const apply = async () => {
    if (text === undefined) return Machine.write(machine, PATH, heading + lines, 0o600)
    await chmod(Machine.locate(machine, PATH), 0o600)
    await appendFile(Machine.locate(machine, PATH), text.endsWith("\n") ? lines : `\n${lines}`, { flush: true })
  }
  const steps: ReadonlyArray<Machine.Step> = added.length === 0
    ? []
    : [{ text: `add ${added.map(([name]) => name).join(", ")} to ${PATH}`, apply }]
  const settings: Settings = { ...found, ...Object.fromEntries(added) }
  return { domain, settings, names: Object.keys(defaults), steps }
}
