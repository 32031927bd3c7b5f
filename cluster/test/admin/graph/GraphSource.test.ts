import { Effect } from "effect"
import { createHash } from "node:crypto"
import { appendFileSync } from "node:fs"
import { gzipSync } from "node:zlib"
import { describe, expect, it } from "vitest"
import * as GraphSource from "../../../src/admin/graph/GraphSource.ts"
import { check } from "../../../src/admin/graph/ImportGraph.ts"
import { useFiles } from "../Files.ts"

const { fileWith, folderWith } = useFiles()

/** The follows as `follower>followee`, by username. */
const followsIn = async (file: string, options: GraphSource.Options = {}): Promise<string> => {
  const source = await Effect.runPromise(check({ file, skipBadLines: false, ...options }))
  const nameOf = (account: string) => source.usernames.get(GraphSource.keyOf(account))
  const follows = (await Array.fromAsync(source.follows(1, 2))).flat()
  return follows.map(({ followee, follower }) => `${nameOf(follower)}>${nameOf(followee)}`).join(" ")
}

describe("a graph file", () => {
  it.each(Object.entries({
    "plain": "1 2\n3 2\n2 1\n",
    "Excel": "\uFEFFFollower;Followee\r\n1;2\r\n3;2\r\n2;1\r\n;\r\n",
    "Excel with a separator line": "sep=|\n1|2\n3|2\n2|1",
    "PowerShell": Buffer.from("\uFEFF1\t2\r\n3\t2\r\n2\t1\r\n", "utf16le"),
    "gzipped UTF-16": gzipSync(Buffer.from("\uFEFF1,2\r3,2\r2,1", "utf16le").swap16()),
    "quoted": '"source","target"\n"1","2"\n"3","2"\n"2","1"\n',
    "KONECT": "% asym unweighted\n% 3 3 3\n1 2 1 1167609600\n3 2 1 1167609601\n2 1 1 1167609602\n",
    "Matrix Market": "%%MatrixMarket matrix coordinate pattern general\n% made by hand\n3 3 3\n1 2\n3 2\n2 1\n",
    "SNAP": "# Directed graph: a, b\n# FromNodeId\tToNodeId\n1\t2\n3\t2\n2\t1\n",
    "NetworkX": "1 2 {}\n3 2 {}\n2 1 {}\n",
    "pandas": ",source,target,weight\n0,1.0,2.0,0.5\n1,3.0,2.0,\n2,2.0,1.0,1\n",
    "Neo4j": ":START_ID,:END_ID\n1,2\n3,2\n2,1\n",
    "joined parts": "src,dst\n1,2\nsrc,dst\n3,2\n2,1\n",
    "titles": "Our follows\nExported by: Ada, today\nRows,3\n\nfollower,followee\n1, 2\n3, 2\n2, 1\n",
    "a title without a header": "All our follows\n1, 2\n3, 2\n2, 1\n",
    "unknown column names": "node_1,node_2\n1,2\n3,2\n2,1\n",
    "the followee first": "since,Followee,Follower\n2020,2,1\n2021,2,3\n2022,1,2\n",
    "the followee first, in a comment": "# followee follower\n2 1\n2 3\n1 2\n",
    "one known column name": "user_id,follower_id\n2,1\n2,3\n1,2\n",
    "tabs and spaces": "1\t2\n3\t\t2\n\t2\t1\n"
  }))("is read in the form: %s", async (_, content) => {
    expect(await followsIn(fileWith(content))).toBe("u1>u2 u3>u2 u2>u1")
  })

  it.each<[string, GraphSource.Options, string]>([
    ["1234567890123456781 1234567890123456782", {}, "u1234567890123456781>u1234567890123456782"],
    ["follower,followee\n@Ada,bob\nBOB,ada", {}, "Ada>bob bob>Ada"],
    ["ada bob\ncyd bob", { prefix: "x_" }, "x_ada>x_bob x_cyd>x_bob"],
    ["ada,bob\ncyd,dan", { columns: "1,2" }, "ada>bob cyd>dan"],
    ["n,fan,star\n0,1,2", { columns: "Star,fan" }, "u2>u1"],
    ["n,fan,star\n0,1,2", { columns: "2,3" }, "u1>u2"],
    ["% sym unweighted\n1 2", {}, "u1>u2 u2>u1"],
    ["%%MatrixMarket matrix coordinate real symmetric\n2 2 1\n2 1 .5", {}, "u2>u1 u1>u2"],
    ["Source,Target,Type\n1,2,Undirected\n3,1,Directed", {}, "u1>u2 u2>u1 u3>u1"]
  ])("%j with %j has the follows %s", async (content, options, follows) => {
    expect(await followsIn(fileWith(content), options)).toBe(follows)
  })

  it.each<[string | Uint8Array, RegExp]>([
    ["src,dst\n1.23E+17,1.24E+17\n", /line 2: a spreadsheet has rounded an id to 1\.23E\+17/],
    ["237612345678901000,237612345678902000\n", /long ids end in zeros.*a spreadsheet has rounded them/],
    ["src;dst\n237 612 345;237 612 346\n237 612 347;237 612 346\n", /line 2: not two whole numbers/],
    ["237\u00a0612\u00a0345;237\u00a0612\u00a0346\n", /line 1: not two whole numbers/],
    ["237 612 345\t237 612 346\n", /line 1, .*its spaces may separate columns or thousands/],
    ["Our followers\n1 2\n", /line 1, .*this may be a title or a header/],
    ["id,followers,following\n1,20,30\n", /line 1, .*these columns are not known/],
    ["1 two\n1 2\n2 3\n", /line 1: not two whole numbers/],
    ["1 2\n2 3 4 5\n3 1\n", /line 2: 4 cells instead of 2/],
    ["src,dst\n1,2\n1,234,5\n", /line 3: more cells than the header/],
    ["src,dst\n1,2\n#N/A,5\n", /line 3: not two whole numbers/],
    ['src,dst\n1,2\n3,"4\n5,6\n', /line 3: a quote/],
    ["1,2\n3,4\nsrc,dst\n5,6\n", /line 3: not two whole numbers/],
    ["from,to\nada,bob\nTotal,1\n", /line 3: 1 is a number among usernames/],
    ["from,to\nada,bob\nJosé,bob\n", /line 3: "José" is not a username/],
    ["from,to\nada,Ada\n", /line 2: an account cannot follow itself/],
    [`1 ${"2".repeat(30)}`, /line 1: "u2+" is not a username/],
    ["n,fan,star\n0,1,2\n", /line 1, "n,fan,star": these columns are not known.*--columns/],
    ["fan,star\nada,bob\n", /line 1, "fan,star": this may be a follow, a title or a header.*--columns/],
    ["0,5,6\n1,7,6\n2,6,5\n", /the first column may number the rows/],
    ["% bip unweighted\n1 2\n", /line 1: the graph is bipartite/],
    ["% asym signed\n1 2 1\n2 1 -1\n", /line 3: an edge with a negative weight/],
    [
      "%%MatrixMarket matrix coordinate pattern general\n3 3 3\n1 2\n",
      /line 2 announces 3 entries, but the file has 1/
    ],
    ["follower,followee\n", /has no line "follower followee"/],
    ["", /has no line "follower followee"/],
    ["PK\x03\x04\x14\0", /NUL characters.*If it is a spreadsheet/],
    [Buffer.from("# café\n1 2\n", "latin1"), /it is not UTF-8 text.*--encoding/],
    [gzipSync("1 2\n3 4\n").subarray(0, -4), /the gzip file is cut off/],
    [Buffer.from("\uFEFF1 2\n3 45", "utf16le").subarray(0, -1), /it is not UTF-16LE text/]
  ])("is refused with the cause (%#)", async (content, message) => {
    await expect(followsIn(fileWith(content))).rejects.toThrow(message)
  })

  it("is refused if it is a folder or a device, or if it changes between the passes", async () => {
    await expect(followsIn(folderWith({}))).rejects.toThrow(/it is a folder without edges\.csv/)
    await expect(followsIn("/dev/null")).rejects.toThrow(/it is a pipe or a device/)
    const file = fileWith("1 2\n")
    const source = await GraphSource.read(file)
    appendFileSync(file, "3 4\n")
    await expect(source.follows(1, 10).next()).rejects.toThrow("it changed while it was read")
  })

  it("keeps the hash under which earlier releases saved their progress, unless it is read in another way", async () => {
    const file = fileWith(gzipSync("1 2\n"))
    const hashes = await Promise.all(
      [{}, { prefix: "x" }, { columns: "2,1" }].map(async (how) => (await GraphSource.read(file, how)).hash)
    )
    expect(hashes[0]).toBe(createHash("sha256").update("1 2\n").digest("hex"))
    expect(new Set(hashes).size).toBe(3)
  })
})

describe("the folder of an export", () => {
  const nodes = "id,username\n10,Ada\n20,bob\n30,1984\n40,alone\n"

  it("gives the accounts their usernames, also those without follows", async () => {
    const folder = folderWith({ "nodes.csv": nodes, "edges.csv.gz": gzipSync("src,dst\n10,20\n30,10\n") })
    expect(await followsIn(folder)).toBe("Ada>bob 1984>Ada")
    expect([...(await GraphSource.read(folder)).usernames.values()]).toContain("alone")
  })

  it("has a file of accounts, which is never taken for follows", async () => {
    const source = await GraphSource.read(fileWith(nodes.replace("id,", "id:ID,")))
    expect([source.edges, source.usernames.size]).toEqual([0, 4])
  })

  it("is refused if its files do not fit together", async () => {
    const edges = { "edges.csv": "src,dst\n10,20\n10,99\n" }
    await expect(followsIn(folderWith({ ...edges, "nodes.csv": nodes }))).rejects.toThrow(
      /line 3: nodes\.csv has no account 99/
    )
    await expect(followsIn(folderWith({ ...edges, "nodes.csv": `${nodes}99,ADA\n` }))).rejects.toThrow(
      /nodes\.csv has errors.*\n {2}line 6/
    )
    await expect(followsIn(folderWith({ ...edges, "edges.csv.gz": "", "nodes.csv": nodes }))).rejects.toThrow(
      /it has both/
    )
  })
})
