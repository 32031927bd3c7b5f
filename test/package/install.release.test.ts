/**
 * Runs `rookery install` of the real package on a scratch root. No systemd starts the units: the test runs their commands
 * with their settings, so their sandbox is not in force.
 */
import { assert, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { NOBODY } from "@rookery/cluster/servers/PostgresFolder"
import { Effect } from "effect"
import * as fs from "node:fs"
import { dirname, join } from "node:path"
import { parseEnv } from "node:util"
import * as Program from "../cluster/Program.ts"
import { until } from "../datacenters/People.ts"
import * as Steps from "../docs/Steps.ts"
import { INSTALL_MS, type, useFolder } from "./Installation.ts"

const DOMAIN = "rookery.localhost"
const UNIT = "rookery-single.service"

const top = useFolder()
const root = join(top, "root")
const at = (path) => join(root, path)
const read = (path) => fs.readFileSync(at(path), "utf8")
const put = (path, text) => {
  fs.mkdirSync(dirname(at(path)), { recursive: true })
  fs.writeFileSync(at(path), text)
}

const run = Effect.fnUntraced(function*([command, ...args], env = {}, code = 0) {
  const ended = yield* (yield* Program.startCommand(command, args, env)).ended
  assert.strictEqual(ended.code, code, ended.output)
  return ended
}, Effect.scoped)

/** Gives the root what Debian's package has put beside a program. */
const addPackage = ({ file }, ...paths) => {
  fs.mkdirSync(at("/usr/bin"), { recursive: true })
  for (const path of paths) {
    const source = [path, path.replace("/usr", "")].map((one) => join(file, "../../..", one)).find(fs.existsSync)
    if (path.includes("/bin/")) fs.symlinkSync(source, at(path))
    else fs.cpSync(source, at(path), { recursive: true, verbatimSymlinks: true })
  }
}

/** The values of a key in the unit and its drop-ins. An empty one resets the list. */
const valuesOf = (key) =>
  [UNIT, "rookery-.service.d/common.conf", `${UNIT}.d/install.conf`]
    .flatMap((name) => read(`/etc/systemd/system/${name}`).split("\n"))
    .filter((line) => line.startsWith(`${key}=`)).map((line) => line.slice(key.length + 1))
    .reduce((values, value) => value === "" ? [] : [...values, value], [])

/** Returns when `systemctl start` would. It runs as nobody, since this machine does not know the root's user. */
const startUnit = Effect.fnUntraced(function*(more = {}) {
  const settings = {
    ...parseEnv(valuesOf("Environment").join(" ").replaceAll(" ", "\n")),
    ...parseEnv(read(valuesOf("EnvironmentFile")[0]))
  }
  const writable = [`/var/lib/${valuesOf("StateDirectory")}`, ...valuesOf("ReadWritePaths").map((one) => one.slice(1))]
  assert.includeMembers(writable, [settings.DATA_DIR, settings.BACKUP_TO])
  for (const folder of writable) {
    fs.mkdirSync(at(folder), { recursive: true })
    fs.chownSync(at(folder), NOBODY, NOBODY)
  }
  const env = {
    ...settings,
    DATA_DIR: at(settings.DATA_DIR),
    BACKUP_TO: at(settings.BACKUP_TO),
    PATH: `${at("/usr/bin")}:/usr/bin:/bin`,
    HOME: at(settings.DATA_DIR),
    TMPDIR: at(settings.DATA_DIR),
    NODE_COMPILE_CACHE: undefined,
    ...more
  }
  const [command, ...args] = valuesOf("ExecStart")[0].split(" ")
  const server = yield* Program.startCommand(at(command), args, env, { cwd: env.DATA_DIR, uid: NOBODY })
  const stop = Effect.andThen(Effect.sync(() => server.kill("SIGTERM")), server.ended)
  yield* Effect.addFinalizer(() => stop)
  const { input: said } = yield* server.says(/Metrics, for operators/, 240_000)
  yield* run([at(valuesOf("ExecStartPost")[0])], { ...env, MAINPID: `${server.pid}` })
  return { said, stop }
})

/** Keeps Caddy on loopback and with its own CA, which it tells nobody to trust. Returns a function that runs curl. */
const startCaddy = Effect.fnUntraced(function*(caddy) {
  const [http, https] = [yield* findFreePort, yield* findFreePort]
  const options = ["admin off", "local_certs", "skip_install_trust", "default_bind 127.0.0.1"]
  const ports = [`http_port ${http}`, `https_port ${https}`]
  put(
    "/etc/caddy/Caddyfile",
    read("/etc/caddy/Caddyfile").replace("\n{\n", `\n{\n${[...options, ...ports].join("\n")}\n`)
  )
  const home = join(top, "caddy")
  const env = { ...caddy.env, HOME: home, XDG_DATA_HOME: home, XDG_CONFIG_HOME: home }
  const config = ["--config", at("/etc/caddy/Caddyfile")]

  const { admin, apps } = JSON.parse((yield* run([caddy.file, "adapt", ...config], env)).stdout)
  const addresses = Object.values(apps.http.servers).flatMap(({ listen }) => listen)
  assert.sameMembers(addresses, [`127.0.0.1:${http}`, `127.0.0.1:${https}`])
  for (const { issuers } of apps.tls.automation.policies) assert.deepStrictEqual(issuers, [{ module: "internal" }])
  assert.deepStrictEqual([admin.disabled, apps.pki.certificate_authorities.local.install_trust], [true, false])

  const server = yield* Program.startCommand(caddy.file, ["run", ...config], env)
  yield* server.says(/certificate obtained successfully/, 60_000)
  const authority = join(home, "caddy/pki/authorities/local/root.crt")
  const routes = [`${DOMAIN}:443:127.0.0.1:${https}`, `${DOMAIN}:80:127.0.0.1:${http}`]
  const curl = ["curl", "-sS", "--fail", "--noproxy", "*", "--retry", "7", "--retry-all-errors", "--cacert", authority]
  return (...args) =>
    Effect.map(run([...curl, ...routes.flatMap((one) => ["--connect-to", one]), ...args]), ({ stdout }) => stdout)
})

it.live.runIf(process.platform === "linux" && process.getuid() === 0)(
  "installs units that systemd accepts, and whose commands serve HTTPS",
  () =>
    Effect.gen(function*() {
      const [caddy, systemd] = [yield* requireServer("caddy"), yield* requireServer("systemd-analyze")]
      const [redis, nats] = [yield* requireServer("redis-server"), yield* requireServer("nats-server")]
      const inScratch = (line) => line.replace("~/", `${top}/`)
      const packing = inScratch(Steps.installForServer).replace(
        "$PWD/$(npm pack",
        `${top}/$(npm pack --pack-destination ${top}`
      )
      yield* Effect.promise(() => type(packing))
      const PATH = `${at("/usr/bin")}:${process.env["PATH"]}`
      const install = (line, code = 0) =>
        Effect.map(run([...line.split(" "), "--root", root], { ...systemd.env, PATH }, code), ({ output }) => output)
      const byGuide = inScratch(Steps.installServer).replace("social.example", DOMAIN)

      addPackage(
        systemd,
        "/usr/bin/systemctl",
        "/usr/bin/systemd-sysusers",
        "/usr/bin/systemd-tmpfiles",
        "/usr/lib/systemd/system"
      )
      const [, missing] = /install --no-install-recommends (.{1,100})"/.exec(yield* install(byGuide, 1))
      assert.includeMembers(Steps.installPackages.split(" "), missing.split(" "))
      assert.deepStrictEqual(fs.readdirSync(root), ["usr"])

      addPackage(caddy, "/usr/bin/caddy", "/usr/lib/systemd/system/caddy.service")
      addPackage({ file: "/usr/bin/curl" }, "/usr/bin/curl")
      put("/etc/rookery/rookery.env", `PORT=${yield* findFreePort}\nOPS_PORT=${yield* findFreePort}\n`)
      assert.include(yield* install(byGuide), "Keep a copy of /etc/rookery/rookery.env")
      // The copy needs nothing of the package that it was made from.
      fs.rmSync(join(top, "rookery-package"), { recursive: true })
      const [, uid] = /^rookery:x:(\d{1,10}):/m.exec(read("/etc/passwd"))
      const backups = fs.statSync(at("/var/backups/rookery"))
      assert.deepStrictEqual([backups.uid, backups.mode & 0o777], [Number(uid), 0o700])
      assert.include(fs.readdirSync(at("/etc/systemd/system/multi-user.target.wants")), UNIT)

      // An unknown key is only a warning, so any output is a failure.
      const verify = run(
        [systemd.file, "verify", `--root=${root}`, "--man=no", "--recursive-errors=no", UNIT],
        systemd.env
      )
      assert.strictEqual((yield* verify).output, "")

      const first = yield* startUnit()
      const curl = yield* startCaddy(caddy)
      const [link] = /https:\S{1,100}\/setup\?key=\S{1,100}/.exec(first.said)
      const owner = [
        "title=Club",
        "description=Ours",
        "contact_email=ada@example.org",
        "username=ada",
        "email=ada@example.org",
        "password=correct-horse-7"
      ]
      assert.match(yield* curl("--include", link), /strict-transport-security[^]*<form/i)
      yield* curl(link, ...owner.flatMap((field) => ["--data", field]))
      const requireServing = Effect.gen(function*() {
        const { domain, title } = JSON.parse(yield* curl(`https://${DOMAIN}/api/v2/instance`))
        assert.deepStrictEqual([domain, title], [DOMAIN, "Club"])
      })
      yield* requireServing
      assert.match(
        yield* curl("--include", `http://${DOMAIN}/about`),
        /^location: https:\/\/rookery\.localhost\/about/im
      )
      const written = Effect.sync(() => fs.globSync("**/*.backup", { cwd: at("/var/backups/rookery") }))
      {
        yield* until("the first backup is written", written, (names) => names.length > 0)
      }
      assert.strictEqual((yield* first.stop).code, 0)

      // The installed command, on a Caddyfile that was changed meanwhile.
      for (const [name, { file }] of Object.entries({ "redis-server": redis, "nats-server": nats })) {
        fs.copyFileSync(file, at(`/usr/bin/${name}`))
      }
      const again = yield* install(`${at(fs.readlinkSync(at("/usr/local/bin/rookery")))} install --fronts 2`)
      assert.include(again, "keep /etc/caddy/Caddyfile, which was changed")
      assert.notInclude(again, "copy Rookery")
      assert.strictEqual((yield* verify).output, "")
      const second = yield* startUnit({ ...redis.env, OPS_PORT: `${yield* findFreePort}` })
      assert.include(second.said, "of front 2")
      assert.notInclude(second.said, "setup?key=")
      yield* requireServing
    }),
  INSTALL_MS
)
