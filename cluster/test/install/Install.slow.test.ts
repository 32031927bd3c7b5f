/** test/package runs the real programs. */
import { assert, describe, expect, it } from "@effect/vitest"
import { encode } from "@rookery/cluster/backup/BackupFile"
import { Effect, Stream } from "effect"
import { execSync } from "node:child_process"
import { hash } from "node:crypto"
import * as fs from "node:fs"
import { join } from "node:path"
import { CADDYFILE, domain, ENV, forFronts, LINK, OPTIONS, put, setUp, UNIT, UNITS } from "./FakeMachine.ts"

describe("the first run", () => {
  it("writes what the guide does, starts the services in order, and says what to do next", async (test) => {
    const { at, go, ran, read } = setUp(test)
    const said = await go({ domain })
    assert.match(
      read(ENV),
      /^PUBLIC_URL=https:\/\/club\.example\nTRUSTED_PROXIES=127\.0\.0\.1\nBACKUP_TO=\/var\/backups\/rookery$/m
    )
    const [, key] = /^ENCRYPTION_KEY=(.{44})$/m.exec(read(ENV))
    assert.strictEqual(fs.statSync(at(ENV)).mode & 0o777, 0o600)
    assert.include(read(CADDYFILE), "https://club.example {")
    assert.include(read(CADDYFILE), "reverse_proxy 127.0.0.1:8080 {")
    assert.include(read(`${UNITS}/rookery-.service.d/common.conf`), "\nReadWritePaths=-/var/backups/rookery\n")

    const modules = join(fs.realpathSync(at("/opt/rookery/current")), "..")
    assert.sameMembers(fs.readdirSync(modules), ["rookery", "sharp", "@img"])
    assert.strictEqual(fs.statSync(join(modules, "@img/colour/package.json")).mode & 0o777, 0o644)
    assert.strictEqual(fs.statSync(at(fs.readlinkSync(at("/usr/local/bin/rookery")))).mode & 0o777, 0o755)

    assert.deepStrictEqual(ran.slice(1, 7), [
      "systemd-sysusers rookery.conf",
      "systemd-tmpfiles --create rookery.conf",
      "systemctl enable rookery-single.service caddy.service",
      "systemctl daemon-reload",
      "systemctl reload-or-restart caddy.service",
      "systemctl restart rookery-single.service"
    ])
    for (const part of [LINK, `Keep a copy of ${ENV} on another machine`, "Copy them to another machine"]) {
      assert.include(said, part)
    }
    assert.notInclude(said, key)
  })

  it("shows with --dry-run the steps that it takes without", async (test) => {
    const { go, ran, snapshot } = setUp(test)
    const before = snapshot()
    const plan = (await go({ domain, isDryRun: true })).split("\n  ").slice(1)
    assert.deepStrictEqual([snapshot(), ran], [before, ["systemctl --version"]])
    assert.deepStrictEqual((await go({ domain })).split("\n\n")[0].trim().split("\n"), plan)
  })

  it("names all missing packages at once", async (test) => {
    const { at, refuses, said } = setUp(test, ["systemctl", "curl"])
    await refuses({ domain, fronts: 2 }, 'apt-get install --no-install-recommends caddy redis-server nats-server"')
    put(at(ENV), "REDIS_URL=redis://127.0.0.1\n")
    await refuses({ domain, fronts: 2, isDryRun: true }, 'recommends caddy nats-server"')
    assert.include(said[0], "Without --dry-run")
  })

  it("refuses a machine that it cannot serve", async (test) => {
    const { answers, at, refuses, said } = setUp(test)
    answers["systemctl --version"] = "systemd 252 (252.38-1)"
    await refuses({ domain }, "must be 254 or newer")
    fs.rmSync(at("/run/systemd"), { recursive: true })
    await refuses({ domain }, "systemd does not run")
    put(at(`${UNITS}/multi-user.target.wants/rookery-front@1.service`), "")
    await refuses({ domain }, "rookery-front@1.service of a cluster")
    assert.isEmpty(said)
  })

  it("takes a pasted domain, and refuses what is none", async (test) => {
    const { go, read, refuses } = setUp(test)
    await refuses({}, "--domain social.example")
    const bad = [
      "",
      "a.example:8443",
      "a.example/x",
      "http://a.example",
      "a.example {\n",
      "*.example",
      "127.0.0.1",
      "a..b"
    ]
    for (const one of bad) await refuses({ domain: one }, "--domain must name a domain")
    await go({ domain: " https://Bücher.Example/" })
    assert.include(read(CADDYFILE), "https://xn--bcher-kva.example {")
  })

  it("shows the log of a server that does not start, and the link although HTTPS fails", async (test) => {
    const { answers, go, said } = setUp(test)
    answers["systemctl restart"] = new Error("Job failed")
    await expect(go({ domain })).rejects.toThrow(/did not start: Job failed\nThe end of its log:\nOpen/)
    delete answers["systemctl restart"]
    answers["curl"] = new Error("curl: (35) no certificate")
    await expect(go()).rejects.toThrow("https://club.example does not answer yet (curl: (35) no certificate)")
    assert.include(said.join(), LINK)
  })
})

describe("another run", () => {
  it("changes no file, and keeps the fronts until it is told otherwise", async (test) => {
    const { go, read, refuses, snapshot } = setUp(test, forFronts)
    await go({ domain, fronts: 3 })
    assert.include(read(CADDYFILE), "reverse_proxy 127.0.1.1:8080 127.0.1.2:8080 127.0.1.3:8080 {")
    assert.include(
      read(OPTIONS),
      "ExecStart=\nExecStart=/opt/rookery/current/cluster/deploy/rookery start --fronts 3\n"
    )
    const before = snapshot()
    await go()
    assert.deepStrictEqual(snapshot(), before)
    await refuses({ domain: "other.example" }, "this server is club.example")
    await go({ fronts: 0 })
    assert.notInclude(read(OPTIONS), "ExecStart")
  })

  it("follows the settings, and brings back none that was removed", async (test) => {
    const { at, go, read, refuses } = setUp(test)
    await go({ domain })
    const own = '; mine\r\nPUBLIC_URL = "https://new.example"\r\nBACKUP_TO=/mnt/50% #1\r\nPORT=8000'
    put(at(ENV), own)
    assert.include(await go(), "must be able to write to /mnt/50% #1")
    assert.strictEqual(read(ENV), own)
    assert.include(read(OPTIONS), 'ReadWritePaths="-/mnt/50%% #1"\n')
    assert.match(read(CADDYFILE), /https:\/\/new\.example \{[^]*reverse_proxy 127\.0\.0\.1:8000 /)
    put(at(ENV), "PUBLIC_URL=https://new.example\n")
    assert.include(await go(), "This server makes no backups")

    for (const encoding of ["utf8", "utf16le"]) {
      put(at(ENV), Buffer.from(`\uFEFF${own}`, encoding))
      await refuses({}, "without a byte order mark")
    }
    put(at(ENV), "export ENCRYPTION_KEY=x\n")
    await refuses({ domain }, 'remove "export"')
    fs.rmSync(at(ENV))
    await refuses({ domain }, "put your copy back")
  })
})

describe("settings", () => {
  it("only a new server gets the pool of media", async (test) => {
    for (const [file, isNew] of [["/nothing", true], ["/var/lib/rookery/postgres/password", false], [ENV, false]]) {
      const { at, go, read } = setUp(test)
      put(at(file), "PUSH_TOKEN_SECRET=0123456789abcdef0123456789abcdef\n")
      for (const _ of [1, 2]) await go({ domain })
      assert.strictEqual(read(ENV).includes("BACKUP_MEDIA_POOL=true\n"), isNew)
    }
  })

  it("a wrong one changes nothing, and one without effect is named", async (test) => {
    const { at, go, read, refuses } = setUp(test)
    await go({ domain })
    const own = read(ENV)
    put(at(ENV), `${own}BACKUP_KEEP=7 # a week\n`)
    await refuses({}, `BACKUP_KEEP in ${ENV} is "7 # a week"`)
    put(at(ENV), `${own}BACKUP_TO=/mnt/b # second disk\nMEDIA_FOLDER=“/srv/media”\n`)
    assert.match(await go(), /comment after BACKUP_TO .* part of its value[^]*quotes around MEDIA_FOLDER /)
    put(at(ENV), `${own}BACKUP_KEP=7\n`)
    put(at(`${UNIT}.d/override.conf`), "[Service]\nEnvironment=MEDIA_FOLDER=/srv/media\n")
    const said = await go({ shell: { DATA_DIR: "/srv/data" } })
    for (const part of ["Did you mean BACKUP_KEEP?", "DATA_DIR of this shell had no effect", "override.conf. Move"]) {
      assert.include(said, part)
    }
  })

  it("another DATA_DIR must have the data, and must last", async (test) => {
    const { at, go, read, refuses } = setUp(test)
    await go({ domain })
    const own = read(ENV)
    put(at("/var/lib/rookery/postgres/password"), "")
    put(at(ENV), `${own}DATA_DIR=/tmp/data\n`)
    await refuses({}, "is temporary")
    put(at(ENV), `${own}DATA_DIR=/srv/data/\nBACKUP_TO=/var/tmp/bk\n`)
    await refuses({}, "move everything in /var/lib/rookery there")
    put(at("/srv/data/postgres/password"), "")
    assert.include(await go(), "run install -d -o rookery -g rookery -m 700 /var/tmp/bk")
    assert.include(
      read(OPTIONS),
      'RequiresMountsFor="/srv/data"\n[Service]\nReadWritePaths="-/srv/data"\nBindPaths="-/var/tmp/bk"'
    )
    // Its disk may be away.
    assert.notInclude(await go(), "install -d")
  })
})

describe("files that exist", () => {
  it("Debian's example for Caddy is replaced, unless it was changed", async (test) => {
    for (const [text, isKept] of [[":80 {}\n", false], ["mine.example {}\n", true]]) {
      const { at, go, read } = setUp(test)
      put(at("/var/lib/dpkg/status"), `Package: caddy\nConffiles:\n ${CADDYFILE} ${hash("md5", ":80 {}\n")}\n`)
      put(at(CADDYFILE), text)
      assert.strictEqual((await go({ domain })).includes(`Merge ${CADDYFILE}.new`), isKept)
      assert.strictEqual(read(CADDYFILE) === text, isKept)
      assert.include(read(isKept ? `${CADDYFILE}.new` : CADDYFILE), "https://club.example {")
      assert.strictEqual((await go()).includes("Merge"), isKept)
      fs.rmSync(at(`${CADDYFILE}.new`), { force: true })
      assert.notInclude(await go(), ".new")
    }
  })

  it("an upgrade replaces an untouched Caddyfile that has the request limit of 0.7, and reloads Caddy", async (test) => {
    const { go, ran, read, release } = setUp(test)
    const limit = "unhealthy_request_count 1024"
    const limited = `https://{$DOMAIN:social.example} {\n\treverse_proxy {$FRONTS:a b} {\n\t\t${limit}\n\t}\n}\n`
    await go({ domain }, release(7, (folder) => put(join(folder, "Caddyfile"), limited)))
    assert.include(read(CADDYFILE), limit)
    assert.notInclude(await go({}, release(8)), ".new")
    assert.notInclude(read(CADDYFILE), limit)
    assert.match(ran.join("\n"), /systemctl reload\S{0,20} caddy/)
  })

  it("a Caddyfile by the guide gets the addresses of the fronts", async (test) => {
    const { at, go, read } = setUp(test, forFronts)
    await go({ domain })
    fs.rmSync(at("/etc/rookery/installed.json"))
    await go({ fronts: 2 })
    assert.include(read(CADDYFILE), "reverse_proxy 127.0.1.1:8080 127.0.1.2:8080 {")
  })

  it("a link and another program stay", async (test) => {
    const { at, go, read } = setUp(test)
    put(at("/usr/local/bin/rookery"), "mine")
    put(at("/etc/caddy/sites"), "mine")
    fs.symlinkSync("sites", at(CADDYFILE))
    await go({ domain })
    assert.deepStrictEqual([read("/usr/local/bin/rookery"), read(CADDYFILE)], ["mine", "mine"])
  })

  it("an installation by hand is taken over, with its key and its secret for push", async (test) => {
    const { at, go, read, release } = setUp(test)
    const old = release(5, (deploy) => fs.appendFileSync(join(deploy, "systemd/units/rookery-single.service"), "# 0.5"))
    const folder = "/opt/rookery/abc/node_modules/rookery"
    fs.cpSync(old.folder, at(folder), { recursive: true })
    fs.symlinkSync(folder, at("/opt/rookery/current"))
    fs.cpSync(at(`${folder}/cluster/deploy/systemd/units`), at(UNITS), { recursive: true })
    const own = "PUBLIC_URL=https://club.example\nTRUSTED_PROXIES=::1\nENCRYPTION_KEY_FILE=/etc/key"
    put(at(ENV), own)
    put(at("/var/lib/rookery/push-token-secret"), "secret")
    assert.include(await go(), `ln -sfn ${folder} /opt/rookery/current`)
    assert.strictEqual(read(ENV), `${own}\nBACKUP_TO=/var/backups/rookery\n`)
    assert.notInclude(read(UNIT), "# 0.5")
  })
})

describe("an upgrade", () => {
  const common = "rookery-.service.d/common.conf"
  const changeUnits = (deploy) => {
    for (const name of [common, "rookery-single.service"]) {
      fs.appendFileSync(join(deploy, "systemd/units", name), "# new")
    }
  }

  it("replaces the files that nobody has changed, and says how to go back", async (test) => {
    const { answers, at, go, read, refuses, release } = setUp(test)
    await go({ domain })
    const [settings, previous] = [read(ENV), fs.readlinkSync(at("/opt/rookery/current"))]
    fs.appendFileSync(at(UNIT), "# mine")
    const file = "/var/lib/rookery/before-upgrade/0106_some.backup"
    answers["journalctl"] = `  DATA_DIR=/var/lib/rookery rookery restore --replace ${file}\nMetrics, for operators`

    const said = await go({}, release(7, changeUnits))
    assert.include(read("/opt/rookery/current/dist/main.js"), "0.7.0")
    assert.deepStrictEqual(
      [UNIT, `${UNIT}.new`, `${UNITS}/${common}`].map((path) => read(path).split("\n").at(-1)),
      ["# mine", "# new", "# new"]
    )
    assert.strictEqual(read(ENV), settings)
    assert.include(said, `ln -sfn /opt/rookery/${previous} /opt/rookery/current\n  rookery restore --replace ${file}\n`)
    assert.notInclude(said, "become the server's owner")
    await refuses({}, "older than the installed 0.7.0")
  })

  it("the way back to 0.10 gives Caddy an address at which its fronts listen", async (test) => {
    const { at, go, read, release } = setUp(test, forFronts)
    const earlier = "https://{$DOMAIN:social.example} {\n\treverse_proxy {$FRONTS:127.0.0.1:8081 127.0.0.1:8082}\n}\n"
    await go({ domain, fronts: 3 }, release(10, (folder) => put(join(folder, "Caddyfile"), earlier)))
    const said = await go({}, release(11))
    assert.include(said, `${CADDYFILE} && systemctl reload caddy`)
    execSync(`${said.slice(said.indexOf("sed "), said.indexOf(`${CADDYFILE} &&`))} '${at(CADDYFILE)}'`)
    assert.include(read(CADDYFILE), "reverse_proxy 127.0.0.1:8080 {")
    fs.rmSync(at(CADDYFILE))
    assert.notInclude(await go({}, release(12)), "sed ")
  })

  it("goes back by itself, with the units, if the new version does not start on the same schema", async (test) => {
    const { answers, go, ran, read, release } = setUp(test)
    await go({ domain })
    const files = () => [UNIT, "/etc/rookery/installed.json", "/opt/rookery/current/dist/main.js"].map(read)
    const before = files()
    answers["systemctl restart"] = [new Error("Job failed")]
    answers["env"] = "schema: 0106_some\n"
    await expect(go({}, release(7, changeUnits))).rejects.toThrow("The previous version runs again")
    assert.deepStrictEqual(files(), before)
    assert.lengthOf(ran.filter((line) => line.startsWith("systemctl restart")), 2)
  })

  it("after a migration it stops the server, and each attempt says how to go back", async (test) => {
    const { answers, at, go, ran, release } = setUp(test)
    await go({ domain })
    const link = `ln -sfn /opt/rookery/${fs.readlinkSync(at("/opt/rookery/current"))} /opt/rookery/current\n`
    answers["systemctl restart"] = new Error("Job failed")
    answers["env"] = "schema: 0107_some\n"
    const next = release(7)
    await expect(go({}, next)).rejects.toThrow(`${link}  rookery restore --replace FILE\n`)
    assert.strictEqual(ran.findLast((line) => line.startsWith("systemctl")), "systemctl stop rookery-single.service")
    const file = "/var/lib/rookery/before-upgrade/0106_some.backup"
    put(at(file), "")
    for (const source of [next, undefined]) {
      await expect(go({}, source)).rejects.toThrow(`${link}  rookery restore --replace ${file}\n`)
    }
  })

  it("the way back has --exact if the previous version needs it", async (test) => {
    const { at, go, release } = setUp(test)
    await go({ domain }, release(75))
    const file = "/var/lib/rookery/before-upgrade/0175_some.backup"
    put(at(file), "")
    assert.include(await go({}, release(76)), `  rookery restore --replace ${file} --exact\n`)
  })

  it("--restore --replace refuses without --exact, and the backup of a copy, before it stops the server", async (test) => {
    const { answers, at, go, ran } = setUp(test)
    await go({ domain })
    const address = at("/file")
    const header = {
      createdAt: "2026-12-24T02:00:00.000Z",
      hasPictures: false,
      layout: {
        schema: "0175_outbox_statistics",
        tables: [],
        partitions: [],
        functions: [],
        triggers: [],
        sequences: []
      }
    }
    const write = async (header) =>
      put(
        address,
        Buffer.concat(await Effect.runPromise(Stream.runCollect(encode(Stream.succeed({ kind: "header", header })))))
      )
    await write(header)
    answers["env"] = "/var/lib/rookery has a server\naccounts: 3\n"
    const restore = { address, replace: true, exact: false, withoutKey: false, acceptLostMedia: true }
    const { message } = await go({ fronts: 0, restore }).catch((error) => error)
    assert.include(message, `install --restore ${address} --fronts 0 --replace --exact --accept-lost-media\n`)
    assert.include(message, `  rookery bring-back ${address} --deleted-after ${header.createdAt} --accept-lost-media\n`)
    await write({ ...header, isCopy: true })
    await expect(go({ restore: { ...restore, exact: true } })).rejects.toThrow("the backup of a staging copy")
    assert.notInclude(ran.join(), "systemctl stop")
  })

  it("keeps two earlier copies, and deletes only its own, once the new one runs", async (test) => {
    const { answers, at, go, release } = setUp(test)
    const versions = () => fs.readdirSync(at("/opt/rookery")).map((name) => name.split("-")[0])
    put(at("/opt/rookery/mine/file"), "")
    for (const minor of [6, 7, 8]) await go({ domain }, release(minor))
    answers["systemctl restart"] = new Error("Job failed")
    await expect(go({}, release(9))).rejects.toThrow("did not start")
    assert.include(versions(), "0.6.0")
    delete answers["systemctl restart"]
    await go({}, release(10))
    assert.sameMembers(versions(), ["0.10.0", "0.8.0", "0.9.0", "current", "mine"])
  })
})
