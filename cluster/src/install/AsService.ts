/**
 * `rookery --as-service …`, which /usr/local/bin/rookery runs: replaces this process with the command, as the user and with
 * the settings of the services. It does without `systemd-run`, which needs dbus.
 */
import * as Paths from "@rookery/config/Paths"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect } from "effect"
import { execFileSync } from "node:child_process"
import { chownSync, existsSync, mkdirSync, readFileSync, statSync } from "node:fs"
import { isAbsolute, join } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import { findBinary } from "../servers/Binaries.ts"
import * as CommandSettings from "./CommandSettings.ts"
import * as EnvironmentFile from "./EnvironmentFile.ts"
import { SERVICE_PATH } from "./Machine.ts"
import { HOME, PATH, USER } from "./SettingsFile.ts"

/** For compiled code, which makes commands start faster. */
const CACHE = "/var/cache/rookery"
const CAP_DAC_READ_SEARCH = 1n << 2n

const refuse = (message: string) => new AdminError({ message })

const readSettings = (): EnvironmentFile.Settings => {
  try {
    return EnvironmentFile.parse(readFileSync(PATH, "utf8"))
  } catch (cause) {
    throw refuse(`${PATH} cannot be read: ${Paths.failureOf(PATH, cause)}`)
  }
}

const idOf = (option: "-g" | "-u"): number => Number(execFileSync("id", [option, USER], { stdio: "pipe" }))

/**
 * Backups and keys that root has brought to the machine are root's, and too large or too secret to copy. A missing file
 * in /root counts too, since the command would otherwise blame the folder's permissions.
 */
const needsRootsFiles = (args: ReadonlyArray<string>, uid: number): boolean =>
  args.slice(0, 2).some((word) => ["restore", "rehearse", "bring-back"].includes(word)) &&
  args.map((one) => one.replace(/^--identity=/, "")).some((one) =>
    one.startsWith("/root/") || (isAbsolute(one) && existsSync(one) && statSync(one).uid !== uid)
  )

/** Containers often lack `CAP_DAC_READ_SEARCH` in their bounding set. */
const canGrantReadCapability = (): boolean =>
  (BigInt(`0x${/^CapBnd:\s(\w{1,16})/m.exec(readFileSync("/proc/self/status", "utf8"))?.[1] ?? 0}`) &
    CAP_DAC_READ_SEARCH) !== 0n

/** Without the last one, `access` would not use the capability. */
const reading = ["--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search", "--securebits=+no_setuid_fixup"]

const become = (all: ReadonlyArray<string>): void => {
  if (process.getuid?.() !== 0) throw refuse(`run this as root: it needs the server's settings in ${PATH}`)
  const { args, notes, settings } = CommandSettings.choose(all, process.env, readSettings())
  for (const note of notes) console.error(`rookery: ${note}`)
  const setpriv = findBinary("setpriv")
  if (setpriv === undefined) throw refuse("setpriv is missing: install the package util-linux")

  const [uid, gid] = [idOf("-u"), idOf("-g")]
  const folders = [HOME, CACHE, ...args[0] === "restore" && !args.includes("--check") ? [settings["DATA_DIR"]!] : []]
  process.umask(0o022)
  for (const folder of folders) {
    if (existsSync(folder)) continue
    mkdirSync(join(folder, ".."), { recursive: true })
    mkdirSync(folder, 0o700)
    chownSync(folder, uid, gid)
  }
  process.umask(0o077)
  process.chdir(HOME)
  const { LANG = "C.UTF-8", TERM = "dumb" } = process.env
  process.execve!(setpriv, [
    setpriv,
    `--reuid=${uid}`,
    `--regid=${gid}`,
    "--init-groups",
    ...needsRootsFiles(args, uid) && canGrantReadCapability() ? reading : [],
    join(import.meta.dirname, "../../deploy/rookery"),
    ...args
  ], { PATH: SERVICE_PATH.join(":"), HOME, USER, LOGNAME: USER, LANG, TERM, NODE_COMPILE_CACHE: CACHE, ...settings })
}

export const program = (args: ReadonlyArray<string>): Effect.Effect<void, AdminError> =>
  Effect.try({
    try: () => {
      // Node calls execve experimental.
      process.removeAllListeners("warning")
      become(args)
    },
    catch: (cause) => cause instanceof AdminError ? cause : refuse(`cannot act as the user ${USER}: ${reasonOf(cause)}`)
  })
