/** An operator's years under a real systemd: install 0.6, upgrade, reboot, rehearse, and recover on another machine. */
import { assert, it } from "@effect/vitest"
import { DOWNLOADS } from "@rookery/cluster/servers/Downloads"
import { skipWhenPassed } from "@rookery/testkit/runner/Skipping"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as fs from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { png } from "../cluster/Pictures.ts"
import * as Manual from "../docs/Manual.ts"
import * as Steps from "../docs/Steps.ts"
import { commitOf } from "../releases/Releases.ts"
import * as Install from "./Install.ts"
import { useFolder } from "./Installation.ts"
import * as Systemd from "./Systemd.ts"

const LIMIT_MS = 3_600_000
const currentVersion = JSON.parse(Manual.read("package.json")).version
const ENV = "/etc/rookery/rookery.env"
const API = "https://localhost/api"

const top = useFolder()
const shared = join(top, "shared")
const packageIn = (name) => `/root/shared/${name}/node_modules/rookery/cluster/deploy/rookery`
const [earlier, current, broken] = ["earlier", "current", "broken"].map(packageIn)

/** The package of 0.6 is kept for later runs. `broken` migrates the database, and then does not start. */
const makePackages = Effect.gen(function*() {
  const kept = join(DOWNLOADS, `package-${commitOf("0.6")}`)
  fs.mkdirSync(shared)
  if (!fs.existsSync(kept)) {
    const url = `git+${pathToFileURL(Install.checkout).href.replace(/\/$/, "")}#${commitOf("0.6")}`
    yield* Effect.promise(() => Install.install(url, join(top, "earlier")))
    yield* Systemd.run("mv", join(top, "earlier"), kept)
  }
  yield* Systemd.run("cp", "-a", kept, join(shared, "earlier"))
  yield* Effect.promise(async () =>
    Install.install(await Install.pack(top), join(shared, "current"), "--ignore-scripts")
  )
  yield* Systemd.run("cp", "-a", join(shared, "current"), join(shared, "broken"))
  const inBroken = (path) => join(shared, "broken/node_modules/rookery", path)
  fs.appendFileSync(inBroken("dist/main.js"), "\n// Another build.\n")
  const launcher = fs.readFileSync(inBroken("cluster/deploy/rookery"), "utf8")
  fs.writeFileSync(
    inBroken("cluster/deploy/rookery"),
    launcher.replace("set -eu\n", 'set -eu\nif [ "${1:-}" = start ]; then "$0" migrate; exit 1; fi\n')
  )
  fs.writeFileSync(join(shared, "picture.png"), png)
})

/** Caddy has a CA of its own for localhost, which only curl needs to trust. */
const trustCaddy = "echo insecure > /root/.curlrc"

const clientOf = (type, token) => {
  const curl = (rest) => type(`curl -fsS --retry 5 --retry-all-errors -H 'Authorization: Bearer ${token}' ${rest}`)
  const json = (rest) => Effect.map(curl(`--no-show-error ${rest}`), JSON.parse)
  return {
    curl,
    json,
    post: (text, more = "") => json(`${API}/v1/statuses -d status=${text} ${more}`),
    home: Effect.map(json(`${API}/v1/timelines/home`), (posts) => posts.map(({ content }) => content.slice(3, -4)))
  }
}

const commandsIn = (said) => said.slice(said.lastIndexOf("To go back")).split("\n\n")[1]

const live = Effect.gen(function*() {
  const { at, boot } = yield* Systemd.makeRoot(join(top, "live"), shared)
  const query = (text) =>
    Effect.suspend(() => {
      const { postgresUrl } = JSON.parse(fs.readFileSync(at("/var/lib/rookery/one.json"), "utf8"))
      const url = postgresUrl.replace("host=", `host=${encodeURIComponent(at(""))}`)
      return Effect.provide(SqlClient.SqlClient.use((sql) => sql.unsafe(text)), TestCluster.stores(url, "test"))
    })
  const token = yield* Effect.scoped(Effect.gen(function*() {
    const type = yield* boot
    yield* type(`${trustCaddy}; ${earlier} install --domain localhost`)
    yield* type("rookery accounts create ada --email ada@example.org --password correct-horse-7")
    const token = (yield* type("rookery accounts token ada")).trim()
    const { home, json, post } = clientOf(type, token)
    const picture = yield* json(`${API}/v2/media -F file=@/root/shared/picture.png`)
    yield* post("first", `-d 'media_ids[]=${picture.id}'`)
    const requireVersion = Effect.fnUntraced(function*(version, posts) {
      assert.include(yield* type("systemctl is-active rookery-single; rookery --version"), version)
      assert.deepStrictEqual(yield* home, posts)
    })

    // A table is in the way of a migration.
    yield* query("CREATE TABLE expired_posts ()")
    assert.match(yield* type(`${current} install`, 1), /expired_posts[^]*previous version runs again/)
    yield* requireVersion("0.6.0", ["first"])
    assert.notInclude(yield* type("systemctl cat rookery-single"), "OOMPolicy")
    yield* query("DROP TABLE expired_posts")

    const said = yield* type(`${broken} install`, 1)
    assert.include(said, "after it had migrated the database")
    assert.notInclude(yield* type("systemctl is-active rookery-single", 3), "activating")
    yield* type(commandsIn(said))
    yield* requireVersion("0.6.0", ["first"])

    assert.include(
      commandsIn(yield* type(`${current} install`)),
      "restore --replace /var/lib/rookery/before-upgrade/0130"
    )
    yield* post("second")
    yield* requireVersion(currentVersion, ["second", "first"])
    assert.notInclude(yield* type(`cat ${ENV}`), "BACKUP_MEDIA_POOL")
    assert.include(yield* type("systemctl show -p OOMPolicy rookery-single"), "continue")

    // From the next boot on, the machine has no dbus.
    yield* type(`rookery backups new-key /var/lib/rookery/key.txt >> ${ENV}; mv /var/lib/rookery/key.txt /root`)
    yield* type(`echo BACKUP_MEDIA_POOL=true >> ${ENV}`)
    yield* type("systemctl mask dbus.socket dbus.service")
    return token
  }))

  const type = yield* boot
  const { home, post } = clientOf(type, token)
  yield* post("third")
  const [, file] = /wrote and checked (\S+):/.exec(
    yield* type("test ! -e /run/dbus/system_bus_socket; rookery backups now")
  )
  yield* type("ls -d /var/backups/rookery/*.pool")
  yield* post("lost")
  assert.match(
    yield* type("rookery backups rehearse --identity /root/key.txt"),
    /1 account .*: 3 posts, and (\d) of \1 media files[^]*has succeeded/
  )
  assert.include(yield* type("rookery backups rehearse --identity /root/deleted.txt", 1), "no such file")
  const restore = `rookery restore --identity /root/key.txt ${file}`
  assert.match(yield* type(`DATA_DIR=/other ${restore}`), /uses DATA_DIR=\/other[^]*restored/)
  assert.match(yield* type(restore, 1), /not empty: \/var\/lib\/rookery has/)
  assert.include(yield* type(`rookery install --restore ${file} --identity key.txt`, 1), "To go back, stop Rookery")
  assert.deepStrictEqual(yield* home, ["lost", "third", "second", "first"])
  yield* type('rookery accounts list > /dev/null; test -z "$(find /var/lib/rookery -user root)"')

  const saved = join(top, "saved")
  fs.mkdirSync(saved)
  yield* Systemd.run("cp", "-r", at("/var/backups/rookery"), at(ENV), at("/root/key.txt"), saved)
  return { saved, token }
}).pipe(Effect.scoped)

const recovered = Effect.fnUntraced(function*({ saved, token }) {
  const { at, boot } = yield* Systemd.makeRoot(join(top, "new"), shared)
  for (const unit of ["dbus.socket", "dbus.service"]) fs.symlinkSync("/dev/null", at(`/etc/systemd/system/${unit}`))
  yield* Systemd.run("cp", "-r", saved, at("/root/saved"))
  const type = yield* boot
  const { curl, home, json, post } = clientOf(type, token)
  const install = `${current} install --restore saved/rookery`
  assert.include(
    yield* type(`${trustCaddy}; ${install} --domain localhost --identity saved/key.txt`, 1),
    "put your copy"
  )
  yield* type(`test ! -e /opt/rookery; install -D saved/rookery.env ${ENV}`)
  assert.include(yield* type(install, 1), "add --identity")
  const requireRestored = Effect.gen(function*() {
    assert.deepStrictEqual(yield* home, ["third", "second", "first"])
    const [picture] = (yield* json(`${API}/v1/timelines/home`)).at(-1).media_attachments
    assert.strictEqual(yield* curl(`-o /dev/null -w '%{content_type}' '${picture.url}'`), "image/webp")
  })
  yield* type(`${install} --identity saved/key.txt`)
  yield* requireRestored

  // The guide's way to remove it all. Now the settings are lost, and the encryption key with them.
  yield* type(`${Steps.uninstall}\n${install} --domain localhost --identity saved/key.txt --without-key`)
  yield* requireRestored

  // Again, with folders that the unit could not use by default.
  yield* type(`${Steps.uninstall}\ninstall -D saved/rookery.env ${ENV}`)
  const folders = ["DATA_DIR=/srv/data", "BACKUP_TO=/var/tmp/bk", "MEDIA_FOLDER=/home/media"]
  const said = yield* type(`printf '%s\\n' ${folders.join(" ")} >> ${ENV}; ${install} --identity saved/key.txt`)
  assert.include(said, "the system deletes files in /var/tmp/bk")
  yield* requireRestored
  yield* post("recovered")
  yield* type("until ls /var/tmp/bk/*.sha256; do systemctl is-active rookery-single; sleep 1; done")
  yield* type("systemctl restart rookery-single; ls /var/tmp/bk/*.age /srv/data/postgres /home/media/*")
  assert.strictEqual(yield* type(`stat -c %a ${ENV}`), "600\n")

  yield* type(`sed -i s/localhost/new.localhost/ ${ENV}; rookery install`)
  const moved = JSON.stringify(yield* json("https://new.localhost/api/v1/timelines/home"))
  assert.include(moved, "https://new.localhost/")
  assert.notInclude(moved, "https://localhost")

  // A new server. The guide leaves it to the operator to remove Caddy's site, which has the other domain.
  yield* type(`${Steps.uninstall}\nrm /etc/caddy/Caddyfile`)
  assert.include(yield* type(`${current} install --domain localhost`), "/setup?key=")
  assert.include(yield* type(`cat ${ENV}`), "BACKUP_MEDIA_POOL=true")
}, Effect.scoped)

it.live("a server is installed, upgraded, rehearsed and recovered", () => {
  const refusal = Systemd.refusal()
  if (refusal === undefined) return Effect.flatMap(Effect.andThen(makePackages, live), recovered)
  skipWhenPassed(refusal)
  return Effect.void
}, LIMIT_MS)
