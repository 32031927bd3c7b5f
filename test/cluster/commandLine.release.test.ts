/** What `rookery` prints in a terminal and through a pipe. */
import { assert, describe, it } from "@effect/vitest"
import { embeddedFolder } from "@rookery/cluster/admin/Database"
import { quote } from "@rookery/cluster/programs/CommandLine"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { Effect } from "effect"
import { existsSync, mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Terminal from "../docs/Terminal.ts"
import { listen } from "../doctor/Examine.ts"
import { ask, commandOn, makeToken, startOne } from "./One.ts"
import * as Program from "./Program.ts"
import { preparePostgres } from "./Templates.ts"

/** Runs `rookery` on a pseudo-terminal, which `script` of util-linux provides. */
const inTerminal = (args, env = {}) => {
  const command = `exec ${[process.execPath, Program.rookery(), ...args].map(quote).join(" ")}`
  return Program.startCommand("script", ["-qefc", command, "/dev/null"], {
    NO_COLOR: "1",
    LOG_LEVEL: undefined,
    ...env
  })
}

const runInTerminal = (...args) => Effect.flatMap(inTerminal(args), ({ ended }) => ended)

const dataFolder = Effect.tap(Program.folder, (folder) => preparePostgres(embeddedFolder(folder)))

/** Returns all that a server prints until it runs, and stops it with Ctrl-C. */
const startInTerminal = Effect.fnUntraced(function*(args, env) {
  const server = yield* inTerminal(["start", "--port", "0", "--data-dir", yield* dataFolder, ...args], env)
  const { input } = yield* server.says(/Ctrl-C stops/, 180_000)
  server.tell("\u0003")
  return { start: input, all: (yield* server.ended).output }
})

describe("the help", () => {
  it.live("is the same in a terminal, through a pipe and from the command help", () =>
    Effect.gen(function*() {
      const { stdout } = yield* Program.run("rookery", ["--help"], {})
      assert.match(stdout, /Everyday:\s+start /)
      assert.strictEqual((yield* runInTerminal("--help")).output.replaceAll("\r\n", "\n"), stdout)
      assert.deepInclude(yield* Program.run("rookery", ["help"], {}), { code: 0, stdout })
    }), 120_000)

  it.live("does not follow a mistyped command or flag", () =>
    Effect.gen(function*() {
      const refusal = (...args) =>
        Effect.map(Program.run("rookery", args, {}), ({ code, output }) => [code, ...output.trim().split("\n")])
      assert.deepStrictEqual(yield* refusal("docter"), [
        1,
        'rookery: there is no command "docter". Did you mean "doctor"?',
        "For a list of the commands: npm run rookery -- help"
      ])
      assert.deepStrictEqual(yield* refusal("start", "--prot", "80"), [
        1,
        'rookery: there is no flag "--prot". Did you mean "--port"?',
        "For a list of the flags: npm run rookery -- help start"
      ])
    }), 120_000)
})

describe("a first start", () => {
  it.live("begins with the setup link in a terminal, and logs as usual afterwards", () =>
    Effect.gen(function*() {
      const { all, start } = yield* startInTerminal([], { WEB_APP: "false" })
      assert.match(start, /^\s*This server has no owner yet[^]*\/setup\?key=[^]*is running at/)
      assert.match(all, /INFO +stopping/)
      const asked = yield* startInTerminal([], { WEB_APP: "false", LOG_LEVEL: "Info" })
      assert.include(asked.start, "machine lease acquired")
      const broken = yield* startInTerminal([], { WEB_APP: "false", FFMPEG_PATH: "/missing/ffmpeg" })
      assert.include(broken.start, "/missing/ffmpeg was not found")
    }), 400_000)

  it.live("hides the routine lines of its fronts and its runner too", () =>
    Effect.gen(function*() {
      yield* Effect.all([requireServer("redis-server"), requireServer("nats-server")])
      const { start } = yield* startInTerminal(["--fronts", "1"], { WEB_APP: "false" })
      assert.match(start, /^\s*This server has no owner yet[^]*of front 1/)
    }), 300_000)

  it.live(
    "keeps its log through a pipe, and says on its start page that it has no owner",
    () =>
      Effect.gen(function*() {
        const dataDir = yield* dataFolder
        const { one, url } = yield* startOne(dataDir)
        yield* one.says(/machine lease acquired[^]*\/setup\?key=[^]*is running at/)
        const hasNote = (path) =>
          Effect.promise(async () => (await (await fetch(url + path)).text()).includes("open the setup link"))
        assert.deepStrictEqual([yield* hasNote("/"), yield* hasNote("/about")], [true, false])
        yield* makeToken({ DATA_DIR: dataDir }, "ada")
        assert.isTrue(yield* hasNote("/"))
        const rookery = commandOn(dataDir)
        yield* rookery(["accounts", "role", "ada", "owner"], 0, /owner/)
        assert.isFalse(yield* hasNote("/"))
      }),
    300_000
  )
})

it.live(
  "the doctor asks for a first backup, and the checklist's command makes it from any folder",
  () =>
    Effect.gen(function*() {
      const [dataDir, elsewhere] = [yield* dataFolder, yield* Program.folder]
      const { url } = yield* startOne(dataDir, { WEB_APP: "false" })
      const rookery = commandOn(dataDir)
      yield* rookery(
        ["doctor"],
        0,
        /^warning +Backups +This server has made no backup.*\n.*“DATA_DIR=\S+ npm run rookery -- backup rookery.backup”/m
      )
      yield* rookery(["doctor"], 0, /^ok +Backups/m, { BACKUP_WARN_DAYS: "0" })
      yield* rookery(["backups", "now"], 1, /BACKUP_TO is not set: set it to a folder.*npm run rookery -- backup FILE/)

      yield* makeToken({ DATA_DIR: dataDir }, "ada")
      yield* rookery(["accounts", "role", "ada", "owner"], 0, /owner/)
      const token = (yield* Program.run("rookery", ["accounts", "token", "ada"], { DATA_DIR: dataDir })).stdout.trim()
      const { body } = yield* ask(`${url}/api/x/admin/checklist`, token)
      const terminal = yield* Terminal.open({}, { cwd: elsewhere })
      assert.include(yield* terminal.run(`${body.command} backup ${join(elsewhere, "backup")}`), "wrote and checked")
      yield* rookery(["doctor"], 0, /^ok +Backups/m)
    }),
  400_000
)

describe("the flags for settings", () => {
  it.live("win over the environment, and over the cell in its data folder", () =>
    Effect.gen(function*() {
      const [dataDir, cell] = [yield* dataFolder, join(yield* Program.folder, "cell")]
      mkdirSync(cell)
      writeFileSync(join(cell, "cell.env"), "DATACENTER=unknown\n")
      const env = { DATA_DIR: cell, PORT: `${yield* listen(() => {})}`, HOST: "127.0.0.1", WEB_APP: "false" }
      const server = yield* Terminal.start(`npm start -- --port 0 --host=localhost --data-dir ${dataDir}`, env)
      const [, url] = yield* server.says(/is running at (http:\/\/localhost:\d+)[^]*Ctrl-C stops/, 180_000)
      assert.strictEqual((yield* ask(`${url}/api/v2/instance`, "")).status, 200)
      assert.deepStrictEqual([dataDir, cell].map((one) => existsSync(join(one, "one.json"))), [true, false])
    }), 300_000)

  it.live("refuse wrong values, and the demo refuses a port that is taken", () =>
    Effect.gen(function*() {
      const rookery = commandOn(yield* Program.folder)
      yield* rookery(["start", "--port", "70000"], 1, /--port.*a whole number from 0 to 65535/)
      yield* rookery(["start", "--data-dir", " "], 1, /--data-dir.*a path/)
      yield* rookery(["demo", "--port", `${yield* listen(() => {})}`], 1, /choose another --port/)
    }), 120_000)
})
