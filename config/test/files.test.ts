/** Tests the files and paths that operators give in settings. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { generateKeyPairSync } from "node:crypto"
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { homedir, tmpdir } from "node:os"
import { join } from "node:path"
import { rootCertificates } from "node:tls"
import { afterAll, afterEach, describe, expect, it, vi } from "vitest"
import { JsonError, placesIn } from "../src/JsonText.ts"
import * as LinkCredentials from "../src/LinkCredentials.ts"
import * as Paths from "../src/Paths.ts"
import { settings } from "../src/Settings.ts"
import * as TlsFiles from "../src/TlsFiles.ts"
import * as Topology from "../src/Topology.ts"

const folder = mkdtempSync(join(tmpdir(), "rookery-config-"))
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => void vi.restoreAllMocks())

let made = 0
const fileWith = (content: string | Uint8Array): string => {
  const file = join(folder, `${made++}.json`)
  writeFileSync(file, content)
  return file
}

const topology = `{ "datacenters": [
  { "name": "home",
    "machines": { "first": 0, "last": 1023 }
  }
] }`

describe("a topology file", () => {
  const reasonFor = async (path: string) => (await Effect.runPromise(Effect.flip(Topology.load(path)))).reason

  it("may come from Windows", async () => {
    const text = `\uFEFF${topology.replaceAll("\n", "\r\n")}`
    for (const content of [text, Buffer.from(text, "utf16le")]) {
      expect(await Effect.runPromise(Topology.load(fileWith(content)))).toEqual(JSON.parse(topology))
    }
  })

  it.each<[string, string, RegExp]>([
    ["1023 }", "1023 },", /^line 4 is not valid JSON: .*no comma may stand before }/],
    ['"home",', '"home"', /^line 3 is not valid JSON: expected a comma/],
    ['"home",', '"home", // ours', /^line 2 .*JSON has no comments/],
    ['"home"', "“home”", /^line 2 .*straight double quotes/],
    ["\n] }", "\n", /^line 5 .*expected ]/],
    ['"last": 1023', '"last": 1023,\n"first": 1', /^line 4: the key "first" is in line 3 too/],
    ["1023", '"1023"', /^line 3: datacenters\[0\]\.machines\.last: /],
    ['"name": "home",', "", /^line 2: datacenters\[0\]\.name: Missing/],
    ['"home",', '"home", "slot": [],', /^line 2: the key "slot" is unknown; did you mean "slots"/],
    ["\n] }", '\n], "media": "https://a.example" }', /^line 5: "media" does not belong here/],
    [topology, " ", /the file is empty/]
  ])("names the line if %j becomes %j", async (from, to, reason) => {
    expect(await reasonFor(fileWith(topology.replace(from, to)))).toMatch(reason)
  })

  it.each<[object, RegExp]>([
    [{}, /^$/],
    [{ site: "other" }, /must be split from an earlier cell of its site/],
    [{ machines: { first: 80, last: 96 } }, /at most 16 numbers/],
    [{ splitFrom: { name: "b", machines: [{ first: 80, last: 80 }] } }, /must be split from an earlier cell/],
    [{ splitFrom: { name: "a", machines: [{ first: 70, last: 200 }] } }, /since a does not have them/]
  ])("checks a split with %j", (change, reason) => {
    const cell = (name: string, first: number, last: number) => ({
      name,
      site: "main",
      machines: { first, last },
      nats: { url: `nats://${name}`, leafUrl: `nats-leaf://${name}` },
      fronts: [`http://${name}`]
    })
    const half = { ...cell("b", 80, 95), splitFrom: { name: "a", machines: [{ first: 48, last: 79 }] }, ...change }
    expect(Topology.conflict({ datacenters: [cell("a", 0, 79), half] }) ?? "").toMatch(reason)
  })

  it("may have other keys, which get one warning", async () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
    const loading = Topology.load(
      fileWith(topology.replace('"home",', '"home", "region": { "name": "eu" },'))
    )
    await Effect.runPromise(Effect.andThen(loading, loading))
    expect(warn.mock.calls).toEqual([[
      "rookery: TOPOLOGY, line 2: the key datacenters[0].region is unknown and has no effect"
    ]])
  })

  it("is refused in a legacy encoding, which would change its passwords", async () => {
    expect(await reasonFor(fileWith(Buffer.from(topology.replace("home", "köln"), "latin1")))).toMatch(/as UTF-8/)
  })

  it("is refused if it is nested without end", async () => {
    expect(await reasonFor(fileWith("[".repeat(100_000)))).toMatch(/nested too deeply/)
  })

  it("is not a folder", async () => {
    expect(await reasonFor(folder)).toBe("it is a folder, not a file")
  })
})

describe("a JSON text", () => {
  it("has an error exactly if JSON.parse finds one", () => {
    const text = '{"a": [1, -2.5e3, true, null, "b\\n\\""], "c": {"d": {}}, "e": []}'
    const fails = (read: () => unknown, kind: new() => Error): boolean => {
      try {
        read()
        return false
      } catch (error) {
        if (error instanceof kind) return true
        throw error
      }
    }
    for (let seed = 0; seed < 1_000; seed++) {
      const random = Seeded.make(seed)
      const at = random.int(text.length)
      const changed = text.slice(0, at) + random.pick(["", ...'{}[],:"\\ \n\t\u00a00x']) +
        text.slice(at + random.int(2))
      expect(fails(() => placesIn(changed), JsonError), `seed ${seed}`).toBe(
        fails(() => JSON.parse(changed), SyntaxError)
      )
    }
  })
})

describe("a file of credentials", () => {
  const reasonFor = (text: string) => Effect.runPromise(Effect.flip(LinkCredentials.load(fileWith(text), [])))
  const withTls = (tls: object) => JSON.stringify({ own: { user: "a", password: "b" }, others: {}, tls })

  it.each(["hunter2", '"hunter2', '"hunter 2"', '["hunter2"]', '"a", "password": "hunter2"'])(
    "names the line of the password %s, and does not show it",
    async (password) => {
      const reason = await reasonFor(`{ "others": {},\n"own": { "user": "a", "password": ${password} } }`)
      expect(reason).toContain("line 2")
      expect(reason).not.toContain("hunter")
    }
  )

  it("needs certificates and keys that can be used", async () => {
    const pem = rootCertificates[0]!
    const cert = fileWith(pem)
    const key = fileWith(generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }))
    expect((await Effect.runPromise(LinkCredentials.load(fileWith(withTls({ ca: cert })), []))).tls).toEqual({
      ca: cert
    })
    expect(await reasonFor(withTls({ ca: `${cert}.missing` }))).toMatch(/^tls\.ca, .*: no such file/)
    for (const content of [`${pem}\n${pem.slice(0, 200)}`, Buffer.from(pem, "utf16le"), ""]) {
      expect(await reasonFor(withTls({ ca: fileWith(content) }))).toMatch(/not a complete certificate in PEM format/)
    }
    expect(await reasonFor(withTls({ cert, key: cert }))).toMatch(/^tls\.key, .*not a complete private key/)
    expect(await reasonFor(withTls({ cert, key }))).toBe("tls.key is not the key of tls.cert")
    expect(await reasonFor(withTls({ cert }))).toMatch(/needs both/)
    expect(await reasonFor(withTls({ certs: cert }))).toMatch(/did you mean "cert"/)
  })
})

describe("the URL of the database", () => {
  it("gets a warning if it names a certificate that does not exist", () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
    for (const url of [undefined, "postgres://db/a?sslmode=verify-full", "postgres://db/a?sslrootcert=ca.pem"]) {
      Effect.runSync(TlsFiles.warnOfIgnored(url))
    }
    expect(warn.mock.calls).toEqual([[expect.stringContaining("no file is read for sslrootcert")]])
  })

  it.each([
    ["db/a?sslmode=require", /sslmode=require does not check the server's certificate: write sslmode=verify-full/],
    ["localhost,db/a?ssl=true", /sslmode=require does not check/],
    ["localhost/a?sslmode=require&hostaddr=192.0.2.1", /sslmode=require does not check/],
    ["db/a?sslmode=verify-ca", /does not check the host name.*write sslmode=verify-full/],
    [`db/a?sslmode=require&sslrootcert=${import.meta.filename}`, /does not check the host name.*verify-full instead$/],
    ["db/a?sslmode=prefer", /sslmode=prefer allows connections without TLS.*write sslmode=verify-full/],
    ["db/a?sslmode=allow", /sslmode=allow allows/],
    ...["db/a", "db/a?sslmode=disable", "db/a?sslmode=verify-full", "db/a?sslrootcert=system"].map((
      url
    ) => [url, /^$/]),
    ...["localhost", "127.0.0.2", "[::1]", ""].map((host) => [`${host}/a?sslmode=require`, /^$/])
  ])("%s gets the warning %s", (url, expected) => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {}).mockClear()
    // A process prints each text once, so each case has a setting of its own.
    Effect.runSync(TlsFiles.warnOfIgnored(`postgres://${url}`, url))
    expect(warn.mock.calls.join()).toMatch(expected)
  })
})

describe("a path", () => {
  it("is read as a shell would read ~ and quotes", () => {
    expect(["~", "~/data", '"~/my data"', "'/srv/a'", "a~/b", "~a"].map(Paths.expand))
      .toEqual([homedir(), join(homedir(), "data"), join(homedir(), "my data"), "/srv/a", "a~/b", "~a"])
  })

  it("is expanded in every setting that has one", () => {
    const { dataDir, linkCredentials, mediaFolder, topology } = settings
    expect([dataDir, linkCredentials, mediaFolder, topology].map(({ read }) => read("~/a.json")))
      .toEqual(Array(4).fill(join(homedir(), "a.json")))
  })

  it("stays as it is if an earlier release has stored data under that name", () => {
    const before = process.cwd()
    mkdirSync(join(folder, "~/data"), { recursive: true })
    process.chdir(folder)
    const path = Paths.expand("~/data")
    process.chdir(before)
    expect(path).toBe("~/data")
  })
})
