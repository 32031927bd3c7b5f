/** Tests how the files of an app's data are read, before the database sees them (I17). */
import { assert, describe, expect, inject, it } from "@effect/vitest"
import * as PastIds from "@rookery/domain/ids/PastIds"
import { awkwardText } from "@rookery/testkit/AwkwardText"
import { legacyNames } from "@rookery/testkit/files/LegacyNames"
import * as Seeded from "@rookery/testkit/Seeded"
import { Result } from "effect"
import * as Formats from "../../../src/admin/imports/Formats.ts"
import * as Records from "../../../src/admin/imports/Records.ts"
import * as Times from "../../../src/admin/imports/Times.ts"
import * as TableFile from "../../../src/admin/tables/TableFile.ts"
import { useFiles } from "../Files.ts"

const { folderWith } = useFiles()
const rules = {
  now: Date.UTC(2026, 0),
  app: 7n,
  hasAudiences: true,
  shortcodes: new Set(["party"])
}

const linesIn = async (content: string | Uint8Array, name = "data", encoding?: string) => {
  const file = await TableFile.open(`${folderWith({ [name]: content })}/${name}`, encoding)
  const batches = await Array.fromAsync(Formats.formats[await Formats.byContent(file)].batchesOf(file, 100))
  return batches.flat()
}

/** Returns the values of each line, or why it is bad. */
const read = async (content: string | Uint8Array, name = "data", encoding?: string) =>
  (await linesIn(content, name, encoding)).map(({ line, value }) =>
    Result.match(Result.flatMap(value, (given) => Records.stage(line, given, rules)), {
      onFailure: (cause) => `line ${line}: ${String(cause)}`,
      onSuccess: ({ data, kind, other, person }) => data === "" ? [kind, person, other] : JSON.parse(data)
    })
  )

it.each(legacyNames)("JSON Lines in $encoding need the name of their encoding", async ({ encoding, name, save }) => {
  const file = save(JSON.stringify({ type: "person", id: "1", username: "ann", display_name: name }))
  await expect(read(file)).rejects.toThrow(/it is not UTF-8 text.*--encoding/)
  assert.strictEqual((await read(file, "data", encoding))[0].display_name, name)
})

describe("a time", () => {
  const isoOf = (text: string, order?) =>
    Result.merge(Result.map(Times.millisOf(text, order), (millis) => new Date(millis).toISOString()))

  it("may have any spelling that is not ambiguous", () => {
    const spellings = {
      "2021-05-04T00:00:00.000Z":
        "2021-05-04|2021/5/4|20210504|04.05.2021|4 May 2021|May 4th, 2021|04-MAY-2021|2021年5月4日|2021-05-04 12:00 AM",
      "2021-05-04T12:00:00.123Z": "2021-05-04 12:00:00.123456+00|2021-05-04T17:30:00,123+05:30|1620129600123|" +
        "1620129600.1239|1620129600123456|2021-05-04 14:00:00.123 +0200 CEST",
      "2021-05-04T12:00:00.000Z": "2021-05-04 12:00:00 UTC| 2021-05-04 9:00-03 |20210504T120000Z|1620129600|" +
        "Tue, 04 May 2021 12:00:00 GMT|Tue May 04 12:00:00 +0000 2021|May 4, 2021 at 12:00 PM|4.5.2021 12:00|" +
        "Tue May 04 2021 14:00:00 GMT+0200 (Central European Summer Time)|2021-05-04T14:00+02:00[Europe/Berlin]",
      "2021-05-13T13:05:00.000Z": "13/05/2021 13:05|5/13/2021 1:05:00 p.m."
    }
    for (const [iso, all] of Object.entries(spellings)) {
      for (const text of all.split("|")) assert.strictEqual(isoOf(text), iso, text)
    }
  })

  it("is refused with the cause, or read in the order that was given", () => {
    for (const [text, cause] of [
      ["04/05/2021", "--dates day-first"],
      ["4.5.21", "four digits"],
      ["2021-05-04 12:00 CST", "as an offset"],
      ["44320,5", "spreadsheet's number"],
      ...["2021-02-30", "2021-05", "12:00", "2021-05-04 25:00", "2021-05-04 13:00 pm", "2021-05-04 1:00+99", "17"]
        .map((text) => [text, "expected a time"])
    ]) assert.include(isoOf(text!), cause, text)
    assert.include(isoOf("04/05/2021", "day-first"), "2021-05-04")
    assert.include(isoOf("04/05/2021", "month-first"), "2021-04-05")
    assert.include(isoOf("13/05/2021", "month-first"), "expected a time")
  })

  it("stays that of thousands of accounts", () => {
    const propose = PastIds.makeUnordered(3, 3_000)
    const ids = new Set(Array.from({ length: 4_096 }, () => propose(rules.now)))
    assert.deepStrictEqual([ids.size, ...new Set([...ids].map(PastIds.millisOf))], [4_096, rules.now])
  })
})

describe("JSON Lines", () => {
  it("keep the digits of long ids, and refuse what has lost some", async () => {
    const lines = await read([
      '{"type":"follow","follower":9007199254740993,"followee":17}',
      '{"type":"follow","follower":1.2e18,"followee":17}',
      '{"type":"post","id":9007199254740993,"author":1,"text":"a","created_at":1620129600,"custom":{"n":9007199254740993}}'
    ].join("\n"))
    assert.deepStrictEqual(lines[0], ["follow", "9007199254740993", "17"])
    assert.include(lines[1], "has lost digits")
    assert.include(lines[2], "custom has a number beyond 2^53")
  })
})

describe("a line", () => {
  const post = { type: "post", id: 1, author: 1, text: "a", created_at: "2021-05-04" }
  const like = { type: "like", person: 1, post: 1 }
  const causeOf = (line: object) => Result.getOrElse(Result.flip(Records.stage(1, line, rules)), () => "good")

  it("is refused for what the API refuses", () => {
    for (
      const [line, cause] of [
        [{ ...post, text: "", custom: {} }, "text: is empty"],
        [{ ...post, text: null, custom: { km: 5 }, activity_type: "run" }, "good"],
        [{ ...post, activity_type: "a b" }, "activity_type: expected"],
        [{ ...post, content_type: "text/html" }, "content_type: expected"],
        [{ ...post, reply_policy: "nobody", in_reply_to: 2 }, "reply_policy: Only the first post"],
        [{ ...post, feeds: ["a"], visibility: "unlisted" }, "feeds: Only a public post"],
        [{ ...post, feeds: Array.from({ length: 21 }, (_, n) => n) }, "at most 20 feeds"],
        [{ type: "feed_follow", follower: 1, feed: ".." }, "feed: must have"],
        [{ ...like, emoji: ":party:" }, "good"],
        [{ ...like, emoji: ":gone:" }, "emoji: it is neither"],
        [{ type: "person", id: 1, username: "a", custom: [] }, "custom must be a JSON object"]
      ] as const
    ) assert.include(causeOf(line), cause)
  })

  it("may be as long as any server allows, whatever names the people whom it mentions have now", () => {
    const text = (name: string, more = "") => `@${name} `.repeat(100) + "a".repeat(9_700) + more
    assert.strictEqual(causeOf({ ...post, text: text("b".repeat(30)) }), "good")
    for (const long of [text("b", "a"), text("b".repeat(31))]) {
      assert.strictEqual(causeOf({ ...post, text: long }), "text: has more than 10000 characters")
    }
  })

  it("takes the defaults of fields", () => {
    const plain = { ...post, content_type: "text/plain", reply_policy: "everybody", feeds: [] }
    assert.strictEqual(causeOf(plain), "good")
  })
})

describe("CSV", () => {
  it("has lists as JSON, as arrays of Postgres, or as one item", async () => {
    const cells = ['"[""a"",""b,c""]"', '"{a,""b,c""}"', "a", "{}", '"a,b"']
    const lines = await read(
      ["id,author,text,created_at,feeds", ...cells.map((cell) => `1,1,a,2021-05-04,${cell}`)].join("\n")
    )
    assert.deepStrictEqual(lines.slice(0, 4).map(({ feeds }) => feeds), [
      ["F7:a", "F7:b,c"],
      ["F7:a", "F7:b,c"],
      ["F7:a"],
      undefined
    ])
    assert.include(lines[4], "feeds: expected a list")
  })

  const people = [
    { id: "007", username: "ann", note: 'Zoë; "5 €",\n\n```\n#b', locked: true },
    { id: "#8", username: "bob", note: "a\nb", locked: false }
  ]
  const table = (separator = ",", [yes, no] = ["t", "f"], end = "\n") =>
    [
      ["id", "username", "note", "locked"],
      ["007", "ann", '"Zoë; ""5 €"",\n\n```\n#b"', yes],
      ["#8", "bob", '"a\nb"', no]
    ]
      .map((cells) => cells.join(separator) + end).join("")

  it("is read as Excel and psql write it", async () => {
    const excel = table(";", ["TRUE", "FALSE"], "\r\n")
    for (const [name, content] of Object.entries({
      psql: table(),
      footer: `${table("|")}(2 rows)\n`,
      mark: `\ufeff${excel}`,
      named: `sep=;\r\n${excel}`,
      titled: `Our people;;;\r\n;;;\r\n${excel.replace("id;username", "ID;User name")}`,
      unicode: Buffer.from(`\ufeff${table("\t", ["WAHR", "FALSCH"], "\r\n")}`, "utf16le"),
      converted: table().replaceAll("\n", "\r\n"),
      mac: table(",", ["1", "0"], "\r")
    })) assert.deepStrictEqual(await read(content), people, name)
    assert.deepStrictEqual(
      await read(Buffer.from(excel.replace("€", "\x80"), "latin1"), "data", "windows-1252"),
      people
    )
    assert.deepStrictEqual(await read(`${table()}followee,follower\n="007",5e12\n`), [...people, [
      "follow",
      "5e12",
      "007"
    ]])
  })

  it.each(["utf8", "latin1"] as const)(
    "may have its first accent after megabytes of ASCII, in %s",
    async (encoding) => {
      // In UTF-8, the accent lies across two chunks of the file.
      const rows = `id,username,note\n${`1,ann,${"a".repeat(9_999)}\n`.repeat(209)}2,bob,`.padEnd(2 ** 21 - 1, "b")
      const { value } = (await linesIn(Buffer.from(`${rows}ë\n`, encoding), "data", encoding)).at(-1)!
      assert.match(Result.getOrThrow(value).note, /^b+ë$/)
    }
  )

  it("takes linear time for a header of 140,000 columns (I15)", async () => {
    const columns = Array.from({ length: 140_000 }, (_, n) => `c${n.toString(16)}`).join(",")
    const before = process.cpuUsage()
    assert.lengthOf(await linesIn(`id,username,${columns}\n${"1,ann\n".repeat(5_000)}`), 5_000)
    assert.isBelow(process.cpuUsage(before).user / 1_000, 5_000)
  })

  it("may leave out empty cells at the end of a row", async () => {
    for (const end of ["\n", "\r\n", "\r", ",,"]) {
      const lines = await read(`type,id,username,note,visibility\nperson,1,ann${end}`)
      assert.deepStrictEqual(lines, [{ id: "1", username: "ann" }])
    }
  })

  const postWith = (names: string, cells = "") => `id,author,created_at,text,${names}\n1,1,2021-05-04,a,${cells}`

  it.each([
    ["id,username,locked\n1,ann,TRUE\n2,ben,", "locked", true],
    ["id\tusername\tlocked\r\n2\tben\t", "locked", true],
    [postWith("visibility"), "visibility", "only_me"],
    [postWith("feeds,visibility", "news,"), "visibility", "only_me"],
    [postWith("reply_policy"), "reply_policy", "nobody"],
    [postWith("quote_approval_policy"), "quote_approval_policy", "nobody"]
  ])("takes the most private reading of %j, which may be cut off (I20)", async (rows, name, value) => {
    assert.strictEqual((await read(rows)).at(-1)[name], value)
    assert.include((await linesIn(rows)).at(-1)!.warning, `imported as ${value}`)
    for (const whole of [`${rows}\n`, `${rows}""`]) {
      assert.doesNotHaveAnyKeys((await read(whole)).at(-1), [name])
      assert.isUndefined((await linesIn(whole)).at(-1)!.warning)
    }
  })

  it("warns of a last cell only if a cut could change the audience", async () => {
    for (
      const [rows, warns] of [
        ["follower,followee\n1,2", true],
        ["id,author,created_at,visibility,text\n1,1,2021-05-04,private,for @bob", true],
        ["id,username,locked\n1,ann,FALSE", false],
        ["id,username,note\n1,ann,", false],
        [postWith("in_reply_to,reply_policy", "2,"), false]
      ] as const
    ) {
      assert.deepStrictEqual(await read(rows), await read(`${rows}\n`))
      assert.strictEqual((await linesIn(rows))[0]!.warning !== undefined, warns, rows)
    }
  })

  it("names the cause of what it cannot read", async () => {
    for (
      const [rows, cause] of [
        ["follower,followee\n1.2E+18,1", "line 2: follower: a spreadsheet has rounded an id to 1.2E+18"],
        ["follower;followee\n1;1,23457E+18", "followee: a spreadsheet has rounded"],
        ["id,username\n17.0,ann", "id: 17.0 looks like a formatted number"],
        ['id,username\n"1,001",ann', "looks like a formatted number"],
        ["id,username,note\n1,ann,a, b", "more cells than the header"],
        ["id,username,email\n1,ann,a@example.org", "email: a person has no such field"],
        ["id\tusername\tnote\n1\tann\t\\N", "(FORMAT csv, HEADER)"],
        [Buffer.from("id,username,note\n1,ann,Zo\xc3\xab\n2,bob,Zo\xeb", "latin1"), "it is not UTF-8 text"],
        ["id,author,created_at,text,visibility\n1,1,2021-05-04,a\n", "visibility: the row ends before"],
        ["id,author,created_at,text,visibility\n1,1,2021-05-04,a,p", "visibility: expected"],
        ["id,username,locked\n1,ann,TR", "locked: expected"],
        ["id,username,locked\n1,ann\n", "locked: the row ends before"],
        ["id,username,note\n1,an", "cut off"],
        ["1,ann\n2,bob", "CSV with a header"],
        ["id,username,ID\n1,ann,2", "two columns"],
        ['id,username\n1,"ann\n2,bob', "line 2: a quote"]
      ] as const
    ) assert.include((await read(rows, "data.csv").catch((error) => [error.message]))[0], cause)
  })

  it("gives back any text that an export has written", async () => {
    const seed = inject("oracleSeed")
    const random = Seeded.make(seed)
    const lines = Array.from({ length: 1_100 }, (_, n) => ({
      id: random.pick(["", "#", "=", "'", "''", '"']) + random.pick([`${n}`, "1.0", "1.2E+18", '="1"', "N/A"]),
      username: "ann",
      note: awkwardText(random) || "a"
    }))
    const { head, textOf } = Formats.formats.csv
    const file = head + lines.map((line) => textOf({ type: "person", ...line })).join("")
    assert.deepStrictEqual(await read(file), lines, `ROOKERY_SEED=${seed}`)
  })
})
