import type { DecimalMark } from "@rookery/domain/tables/Values"
import { describe, expect, it } from "vitest"
import * as ScoresFile from "../../../src/admin/graph/ScoresFile.ts"
import * as BrokenLines from "../../../src/admin/tables/BrokenLines.ts"
import { useFiles } from "../Files.ts"

const { fileWith } = useFiles()

/** Each score as `id:influence:number of the community`. */
const scoresIn = async (content: string | Uint8Array, mark?: DecimalMark): Promise<string> => {
  const scores = await ScoresFile.read(fileWith(content), mark)
  if (scores.broken > 0) throw new Error(BrokenLines.describe("", scores))
  const rows = (await Array.fromAsync(scores.batches(1))).flat()
  return rows.map(({ community, id, influence }) => `${id}:${influence}:${scores.communities.get(community)}`).join(
    " "
  )
}

const head = "id,influence,community\n"

describe("a file of scores", () => {
  it.each([
    '\uFEFFId,Influence,Name,Community\r\n1,"1,250.75","Birk, Ada",7\r\n2,0.5,"Lund, Bob",7\r\n',
    "Scores of May\n\nID;Influence;Community\n1;1.250,75;a\n2;0,5;a\n;;\n",
    "id\tinfluence\tcommunity\n1\t1\u00a0250,75\té\n2\t5E-01\te\u0301\n",
    "community,id,influence\n#art,1,1250.75\n# a comment\n#art,2,.5\n",
    "# id influence community\n1 1.25075e+03 0\n2 5e-01 0\n",
    `${head}1,1250.75,Köln\n2,0.5,Köln\n`
  ])("is read as people save it (%#)", async (content) => {
    expect(await scoresIn(content)).toBe("1:1250.75:0 2:0.5:0")
  })

  it("needs another number or the option to read 1,250", async () => {
    const ambiguous = "id;influence;community\n1;1,250;a\n"
    await expect(scoresIn(ambiguous)).rejects.toThrow(/line 2: the number 1,250 is ambiguous.*--decimal/)
    await expect(scoresIn(ambiguous.replace(",", "."))).rejects.toThrow(/1\.250 is ambiguous/)
    await expect(scoresIn(`${head}1,"1,250",a\n`)).rejects.toThrow(/is ambiguous/)
    expect(await scoresIn(ambiguous, "comma")).toBe("1:1.25:0")
    expect(await scoresIn(ambiguous, "point")).toBe("1:1250:0")
    expect(await scoresIn(`${ambiguous}2;0,5;b\n`)).toBe("1:1.25:0 2:0.5:1")
    expect(await scoresIn(`${head}1,1.250,a\n`)).toBe("1:1.25:0")
  })

  it.each<[string, RegExp]>([
    [`${head}1,0.5,a\n2,"0,5",a\n`, /line 3: the influence "0,5" is not written with a decimal point \(as in line 2\)/],
    [`${head}1,1,250.75,7\n`, /line 2: more cells than the header/],
    ["id,influence,community,note\n2,1,7,\n1,1,250.75,7,\n", /line 3: more cells than the header/],
    [`${head}2.37612E+17,1,a\n`, /line 2: a spreadsheet has rounded/],
    [`${head}1,1,2.37612E+17\n`, /line 2: a spreadsheet has rounded/],
    [`${head}1,1,a${"\u0315\u0316".repeat(500)}\n`, /line 2: the community has more than 1000 characters/],
    [`${head}1,0x10,a\n`, /line 2: the influence "0x10" is not a number/],
    [`${head}1,1,#N/A\n`, /line 2: the community is missing/],
    [`${head}1,1,a\nTotal,1,\n`, /line 3: "Total" is not an account id/],
    [`1,1,a\n${head}2,1,a\n`, /line 1: a score is above the header/],
    ["id,influence,community,Influence\n1,1,a,2\n", /line 1: the header has the column influence twice/],
    ["Scores\nid;influence\n1;1\n", /line 2: .*missing: community/]
  ])("is refused with the cause (%#)", async (content, message) => {
    await expect(scoresIn(content)).rejects.toThrow(message)
  })
})
