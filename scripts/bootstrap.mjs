/**
 * The entry point of every npm script. It runs on any Node from version 20.
 * It installs the dependencies if they are missing or older than the lock file. Then it starts the program
 * (`launch.mjs`).
 *
 *   node scripts/bootstrap.mjs PROGRAM [arguments …]
 */
import { spawnSync } from "node:child_process"
import { createHash } from "node:crypto"
import { existsSync, readFileSync, realpathSync, statSync, writeFileSync } from "node:fs"
import { delimiter, dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { fail, isWindows, launch } from "./launch.mjs"

const PROGRAMS = {
  start: "cluster/src/singleProcess.ts",
  dev: "scripts/src/dev.ts",
  build: "cluster/src/build.ts",
  "build:client": "scripts/src/buildClient.ts",
  prepare: "scripts/src/buildPackage.ts",
  check: "scripts/src/check.ts",
  hunt: "scripts/src/hunt.ts",
  test: "scripts/src/test.ts",
  "test:quick": "scripts/src/testQuick.ts",
  cluster: "scripts/src/localCluster.ts",
  rookery: "cluster/src/rookery.ts",
  bench: "test/bench/main.ts",
  soak: "test/faults/soak.ts",
  migrations: "scripts/src/writeMigrations.ts",
  dashboards: "scripts/src/writeDashboards.ts",
  screenshots: "test/web/screenshots.ts"
}

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const lockFile = join(root, "package-lock.json")
const modules = join(root, "node_modules")
/** Contains the digest of the lock file that the dependencies were installed from. */
const stamp = join(modules, ".rookery-installed")
/**
 * No dependency needs its install script: Rookery makes Postgres's links itself. The last two options undo what
 * `npm install --global` and `npm pack --dry-run` hand down to their scripts.
 */
const INSTALL = ["ci", "--ignore-scripts", "--global=false", "--dry-run=false"]

function main() {
  const given = process.argv.slice(2)
  // The single process has no parser of arguments, so that it starts faster.
  const hasFlags = given[0] === "start" && given.some((one) => /^--(fronts|port|host|data-dir)/.test(one))
  const [name, ...args] = hasFlags ? ["rookery", ...given] : given
  const program = Object.hasOwn(PROGRAMS, name ?? "") ? PROGRAMS[name] : undefined
  if (program === undefined) fail(`name a program: ${Object.keys(PROGRAMS).join(", ")}`, 2)
  if (name === "prepare" && isInstallingCheckout()) return
  installIfNeeded()
  launch(join(root, program), args, {
    // Node keeps compiled modules here, which halves the time of a start. If it cannot write there, it works without
    // them.
    defaults: { NODE_COMPILE_CACHE: join(modules, ".cache", "rookery-compiled") },
    overrides: { PATH: join(modules, ".bin") + delimiter + (process.env.PATH ?? "") }
  })
}

/**
 * npm runs "prepare" before it packs, and for a git URL that is the only script it runs. It also runs it after
 * installing the checkout's own dependencies, when nobody needs a package.
 */
function isInstallingCheckout() {
  const { npm_command: command, npm_config_local_prefix: project } = process.env
  return !["pack", "publish", "run", "run-script", undefined].includes(command) && project !== undefined &&
    realpathSync(project) === root
}

function installIfNeeded() {
  const digest = createHash("sha256").update(readFileSync(lockFile)).digest("hex")
  if (isInstalled(digest)) return
  console.error("Installing Rookery's dependencies (about 400 MB, once; a minute or so) …")
  // Use the npm that started this script, since a machine may have several.
  const npm = process.env.npm_execpath
  const [file, ...args] = npm !== undefined && /\.c?js$/.test(npm) ? [process.execPath, npm] : ["npm"]
  const result = spawnSync(file, [...args, ...INSTALL], {
    cwd: root,
    stdio: ["ignore", 2, 2],
    shell: file === "npm" && isWindows()
  })
  if (result.error) fail(`npm could not be run: ${result.error.message}`, 1)
  if (result.status !== 0) fail("the dependencies could not be installed: see npm's message above", 1)
  writeFileSync(stamp, digest)
}

/**
 * True if the dependencies match the lock file. If somebody ran npm by hand, npm's own record is newer than the lock
 * file.
 */
function isInstalled(digest) {
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === digest) return true
  const record = join(modules, ".package-lock.json")
  return existsSync(record) && statSync(record).mtimeMs >= statSync(lockFile).mtimeMs
}

main()
